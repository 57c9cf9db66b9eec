import { useState, type ComponentProps } from 'react'
import { Dialog } from '../../design/Dialog.tsx'
import { Button } from '../../design/index.ts'

type Props = Pick<ComponentProps<typeof Dialog>, 'title' | 'onClose' | 'children'> & { isEdited: boolean }

/** A dialog with much to type. It asks before Escape, or a click beside it, discards that. */
export function DraftDialog({ title, isEdited, onClose, children }: Props) {
  const [isAsking, setAsking] = useState(false)
  const keep = () => setAsking(false)
  return (
    <Dialog title={title} size="md" isOpen onClose={() => (isEdited ? setAsking(true) : onClose())}>
      {children}
      <Dialog
        title="Discard your changes?"
        role="alertdialog"
        isOpen={isAsking}
        onClose={keep}
        actions={
          <>
            <Button onPress={keep}>Keep editing</Button>
            <Button variant="danger" onPress={onClose}>
              Discard them
            </Button>
          </>
        }
      >
        Your changes have not been saved.
      </Dialog>
    </Dialog>
  )
}
