import { useState } from 'react'
import { Dialog } from '../../design/Dialog.tsx'
import { Button, toast } from '../../design/index.ts'
import { Form } from '../parts.tsx'
import { useSchool } from '../use-school.ts'
import { closeDialog } from './close-dialog.ts'
import { ReasonField } from './controls.tsx'
import { ShownEffect } from './effects/ShownEffect.tsx'
import { usePreview } from './effects/use-preview.ts'
import common from './teach.module.css'
import { useClass } from './use-class.ts'

interface Props {
  action: string
  /** What the history says about it. */
  text: string
  onUndone(): Promise<void>
}

/** [SC145] Shows what undoing an action would do, and undoes it. */
export function UndoButton({ action, text, onUndone }: Props) {
  const [school, path] = [useSchool(), `${useClass().path}/actions/${action}/undo`]
  const [isOpen, setOpen] = useState(false)
  const preview = usePreview(path, isOpen ? {} : null, 'POST')
  const undo = async ({ reason }: Record<string, string>) => {
    await school.request('POST', path, { reason })
    closeDialog(() => setOpen(false))
    toast('The action was undone.')
    await onUndone()
  }
  return (
    <>
      <Button size="sm" aria-label={`Undo: ${text}`} onPress={() => setOpen(true)}>
        Undo
      </Button>
      {isOpen && (
        <Dialog title="Undo this action?" size="md" isOpen onClose={() => setOpen(false)}>
          <div className={common.stack}>
            <p>{text}</p>
            <p className={common.soft}>
              Other changes that were saved together with this action are undone too. You can restore the action from
              the history.
            </p>
            <ShownEffect {...preview} />
            {preview.problem === '' && (
              <Form button="Undo it" isPrimary onSubmit={undo}>
                <ReasonField />
              </Form>
            )}
          </div>
        </Dialog>
      )}
    </>
  )
}
