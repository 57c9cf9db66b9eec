import { useState } from 'react'
import type { Member } from '../../../../contract/school-teach.ts'
import { Dialog } from '../../../design/Dialog.tsx'
import { Button } from '../../../design/index.ts'
import { Form } from '../../parts.tsx'
import { useSchool } from '../../use-school.ts'
import { closeDialog } from '../../staff/close-dialog.ts'
import { FormEffect } from '../../staff/effects/FormEffect.tsx'
import common from '../../staff/teach.module.css'
import { useClass } from '../../staff/use-class.ts'
import { MoveDialog, useOtherSections } from './MoveDialog.tsx'

/** [SC20, SC121] The two ways out of a class. Removing is the wrong one for a change of section, so it offers the other. */
export function Leaving({ path, member, onChange }: { path: string; member: Member; onChange(): void }) {
  const school = useSchool()
  const own = useClass()
  const choices = useOtherSections(own.id)
  const [open, setOpen] = useState<'move' | 'remove' | null>(null)
  const [{ name }, isLearner] = [member, member.role === 'learner']
  const canMove = isLearner && choices.length > 0
  const close = () => setOpen(null)
  const remove = async () => {
    await school.request('DELETE', path)
    onChange()
    closeDialog(close)
  }
  return (
    <>
      {canMove && (
        <Button size="sm" aria-label={`Move ${name}`} onPress={() => setOpen('move')}>
          Move
        </Button>
      )}
      <Button size="sm" aria-label={`Remove ${name}`} onPress={() => setOpen('remove')}>
        Remove
      </Button>
      {open === 'move' && (
        <MoveDialog learner={member} from={own} choices={choices} onMoved={onChange} onClose={close} />
      )}
      {open === 'remove' && (
        <Dialog title={`Remove ${name} from the class?`} isOpen onClose={close}>
          <div className={common.stack}>
            <p>
              {isLearner
                ? 'They keep their account and certificates, but can no longer see their grades here. Staff still can: under People, in the gradebook’s CSV and in “Download all work”.'
                : 'They keep their account, but can no longer open this class.'}{' '}
              To stop them from joining again, also withdraw the invitation links and turn off open enrolment.
            </p>
            {isLearner && (
              <p>
                Are they changing section? Their work and attempts follow them only if an instructor of both classes
                moves them.
              </p>
            )}
            {canMove && (
              <div>
                <Button onPress={() => setOpen('move')}>Move them instead…</Button>
              </div>
            )}
            <Form button="Remove" isPrimary onSubmit={remove}>
              {isLearner && <FormEffect requestOf={() => ['DELETE', path]} />}
            </Form>
          </div>
        </Dialog>
      )}
    </>
  )
}
