import { Search } from 'lucide-react'
import { Suspense, useCallback, useEffect, useState } from 'react'
import { useLocation } from 'wouter'
import { useAppStores } from '../../shared/hooks.tsx'
import { navigationCommands } from '../search/course-commands.ts'
import { discardTyping, bufferTyping } from '../../shared/early-input.ts'
import { lazyDialog } from '../../design/lazy.tsx'
import styles from './CourseHeader.module.css'

const CommandPalette = lazyDialog(async () => ({
  default: (await import('../search/CommandPalette.tsx')).CommandPalette,
}))

/** The palette of all pages except lessons. It loads when first used. */
export function CourseSearch() {
  const app = useAppStores()
  const [, navigate] = useLocation()
  const [isOpen, setOpen] = useState(false)
  const open = useCallback(() => {
    // Text typed while the palette loads belongs to it.
    bufferTyping('palette', () => setOpen(false))
    setOpen(true)
  }, [])
  const close = () => {
    discardTyping()
    setOpen(false)
  }
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      if (event.code !== 'KeyK' || !(event.ctrlKey || event.metaKey) || event.altKey || event.shiftKey) return
      event.preventDefault()
      open()
    }
    window.addEventListener('keydown', onKey)
    return () => window.removeEventListener('keydown', onKey)
  }, [open])
  return (
    <>
      <button type="button" className={styles.search} onClick={open}>
        <Search aria-hidden="true" />
        <span>Search</span>
        <kbd>{/Mac|iPhone|iPad/.test(navigator.platform) ? '⌘' : 'Ctrl'} K</kbd>
      </button>
      {isOpen && (
        <Suspense>
          <CommandPalette isOpen onClose={close} commands={() => navigationCommands(app, navigate)} />
        </Suspense>
      )}
    </>
  )
}
