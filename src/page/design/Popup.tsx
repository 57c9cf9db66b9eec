import type { PopupProps } from './PopupDialog.tsx'
import { useOpened } from './use-opened.ts'

/** A small dialog beside the button that opens it. */
export function Popup(props: PopupProps) {
  const opened = useOpened(props.isOpen, props.onClose)
  return opened !== null && <opened.PopupDialog {...props} />
}
