import { ArrowLeft, TriangleAlert } from 'lucide-react'
import { useCallback, useLayoutEffect, useState } from 'react'
import { createPortal } from 'react-dom'
import type { Bug } from '../../../contract/defence.ts'
import type { DefenceLab } from './stores/lab.ts'
import { openProof } from './stores/open-proof.ts'
import { useAppStores } from '../../shared/hooks.tsx'
import { Button } from '../../design/Button.tsx'
import { Message } from '../../shared/Message.tsx'
import { Opened } from '../../workbench/Opened.tsx'
import type { LessonApp } from '../../lesson/stores/ports.ts'

const TITLE = 'The lab’s proof'

interface Props {
  lab: DefenceLab
  bug: Bug
  onClose(this: void): void
}

/** [DF14] The lesson's own page with the changed code. It takes the place of the page, which goes on behind it. */
export function ProofDebugger({ lab, bug, onClose }: Props) {
  const app = useAppStores<LessonApp>()
  useHiddenPage()
  const [back] = useState(
    <Button size="sm" variant="primary" icon={<ArrowLeft aria-hidden="true" />} autoFocus onPress={onClose}>
      Back to the challenge
    </Button>,
  )
  const open = useCallback(() => openProof(app, lab, bug), [app, lab, bug])
  const about = (
    <>
      <strong>
        This copy of your code has the mistake, at line {bug.line} of {bug.change.file}.
      </strong>{' '}
      Your own files are unchanged.
    </>
  )
  return createPortal(
    <Opened
      title={TITLE}
      open={open}
      failed={({ message }) => (
        <Message title="The proof cannot be opened" icon={<TriangleAlert />} action={back}>
          <p>{message}</p>
        </Message>
      )}
    >
      {(Page) => <Page aboutShared={about} sharedActions={back} />}
    </Opened>,
    document.body,
  )
}

/** Afterwards, the page has its title, its place and its focus back. */
function useHiddenPage(): void {
  useLayoutEffect(() => {
    const root = document.getElementById('root')!
    const [{ title, activeElement }, top, address] = [document, scrollY, location.hash]
    root.hidden = true
    return () => {
      root.hidden = false
      if (location.hash !== address) return
      document.title = title
      // The debugger's own elements are removed after this.
      queueMicrotask(() => {
        scrollTo({ top })
        if (activeElement instanceof HTMLElement) activeElement.focus()
      })
    }
  }, [])
}
