import { plural } from '../../../lib/plural.ts'
import { Dialog } from '../../design/Dialog.tsx'
import { Button } from '../../design/index.ts'

/** Asks before the learner's own edits are replaced. */
export default function TakeOverDialog({
  own,
  onClose,
  onTakeOver,
}: {
  own: number
  onClose(): void
  onTakeOver(): void
}) {
  return (
    <Dialog
      title="Replace your own work on this lesson?"
      isOpen
      onClose={onClose}
      role="alertdialog"
      actions={
        <>
          <Button onPress={onClose}>Keep my own</Button>
          <Button variant="danger" onPress={onTakeOver}>
            Replace it
          </Button>
        </>
      }
    >
      You have edited {plural(own, 'file')} in this lesson. Copying the shared files replaces
      {own === 1 ? ' it' : ' them'}. Your own work is kept as an earlier version.
    </Dialog>
  )
}
