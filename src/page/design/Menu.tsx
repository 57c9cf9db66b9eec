import { cloneElement, useCallback, useRef, useState, type KeyboardEvent, type ReactElement } from 'react'
import type { ButtonProps } from './Button.tsx'
import type { MenuEntry } from './MenuList.tsx'
import { useOpened } from './use-opened.ts'

/** A button (its child) that opens a list of actions. */
export function Menu({
  label,
  entries,
  onOpen,
  children,
}: {
  label: string
  /** Null while they load. */
  entries: readonly MenuEntry[] | null
  onOpen?(): void
  children: ReactElement<ButtonProps>
}) {
  const button = useRef<HTMLButtonElement>(null)
  const [isOpen, setOpen] = useState(false)
  const close = useCallback(() => setOpen(false), [])
  const opened = useOpened(isOpen, close)
  const open = () => {
    onOpen?.()
    setOpen(true)
  }
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'ArrowDown' && event.key !== 'ArrowUp') return
    event.preventDefault()
    open()
  }
  return (
    <>
      {cloneElement(children, {
        ref: button,
        'aria-haspopup': 'menu',
        'aria-expanded': isOpen,
        onPress: open,
        onKeyDown,
      })}
      {opened !== null && entries !== null && (
        <opened.MenuList label={label} entries={entries} of={button} isOpen={isOpen} onClose={close} />
      )}
    </>
  )
}
