import type { ReactNode, RefObject } from 'react'
import { Dialog, Popover } from 'react-aria-components'
import styles from './Popup.module.css'

export interface PopupProps {
  label: string
  /** The button that opens the dialog. The dialog appears beside it. */
  of: RefObject<HTMLButtonElement | null>
  isOpen: boolean
  /** Must be the same function on every render. */
  onClose(): void
  /** The gap between button and dialog, px. */
  offset?: number
  children: ReactNode
}

export function PopupDialog({ label, of, isOpen, onClose, offset = 8, children }: PopupProps) {
  return (
    <Popover
      triggerRef={of}
      isOpen={isOpen}
      onOpenChange={(open) => {
        if (!open) onClose()
      }}
      placement="bottom"
      offset={offset}
      className={styles.popover!}
    >
      <Dialog aria-label={label} className={styles.dialog!}>
        {children}
      </Dialog>
    </Popover>
  )
}
