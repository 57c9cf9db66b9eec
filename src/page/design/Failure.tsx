import { useState } from 'react'
import { createPortal } from 'react-dom'
import { Button } from './Button.tsx'
import type { Failed } from './Guard.tsx'
import { LoadError } from './renewable-lazy.tsx'
import styles from './Failure.module.css'

/** What has happened to the part that is called `title`, and what follows from that. */
export const describeFailure = (title: string, error: Error): [string, string] =>
  error instanceof LoadError
    ? [`${title} did not load`, 'Check your connection. If trying again does not help, reload the page.']
    : [`${title} stopped working`, `Everything else still works. ${error.message}`]

interface Props extends Failed {
  title?: string
  /** The learner has asked for the part, and is waiting for it. */
  takesFocus?: boolean
  onClose?(): void
}

/** [U106] Stands in the place of a part that has failed. */
export function Failure({ error, retry, title = 'This part of the page', takesFocus = false, onClose }: Props) {
  return (
    <div role="alert" className={styles.failure}>
      <p>{describeFailure(title, error).join('. ')}</p>
      <Button size="sm" autoFocus={takesFocus} onPress={retry}>
        Try again
      </Button>
      {onClose && (
        <Button size="sm" variant="quiet" onPress={onClose}>
          Close
        </Button>
      )}
    </div>
  )
}

export function FloatingFailure({ onClose, ...props }: Props) {
  const [isClosed, setClosed] = useState(false)
  const close = () => {
    setClosed(true)
    onClose?.()
  }
  if (isClosed) return null
  return createPortal(
    // React Aria's dialogs leave what has this mark in reach.
    <div className={styles.floating} data-react-aria-top-layer="true">
      <Failure {...props} takesFocus={onClose !== undefined} onClose={close} />
    </div>,
    document.body,
  )
}
