import type { ClassPolicies } from '../../../../contract/school-teach.ts'
import { plural } from '../../../../lib/plural.ts'
import { SchoolError } from '../../../shared/stores/school/client.ts'
import { Dialog } from '../../../design/Dialog.tsx'
import { Badge, classes } from '../../../design/index.ts'
import { Form } from '../../parts.tsx'
import { useSchool } from '../../use-school.ts'
import { ReasonField } from '../../staff/controls.tsx'
import { ShownEffect } from '../../staff/effects/ShownEffect.tsx'
import { usePreview } from '../../staff/effects/use-preview.ts'
import styles from '../../staff/teach.module.css'
import { useClass } from '../../staff/use-class.ts'
import { useView } from '../../staff/view.ts'
import { policyText } from '../../staff/format-text.ts'
import { applyPolicyEdit } from '../../staff/date-edits.ts'

interface SaveDialogProps {
  policies: ClassPolicies
  onConflict(): void
  onSaved(): void
  onClose(): void
}

const CONFLICT = 'Somebody else has just changed these rules, so nothing was saved. Read the list again, and then save.'

/** [SC5] Shows each change beside the rules that it replaces, and saves all of them or none. */
export function SaveDialog({ policies, onConflict, onSaved, onClose }: SaveDialogProps) {
  const school = useSchool()
  const { id, path, overview } = useClass()
  const [edits] = useView(id, 'edits')
  const changes = overview.lessons.flatMap(({ lesson, title }) => {
    const [edit, before] = [edits[lesson], policies[lesson]]
    if (edit === undefined || before === undefined) return []
    const policy = edit.typed && applyPolicyEdit(before, edit.typed)
    return [{ lesson, title, before, policy, isOvertaken: edit.follows !== before.revision }]
  })
  const sent = changes.map(({ lesson, policy, before }) => ({ lesson, policy, follows: before.revision }))
  const preview = usePreview(`${path}/policies`, { changes: sent })
  const save = ({ reason }: Record<string, string>) =>
    school.request('PUT', `${path}/policies`, { changes: sent, reason }).then(onSaved, (error: unknown) => {
      if (!(error instanceof SchoolError && error.status === 409)) throw error
      onConflict()
      throw new Error(CONFLICT)
    })
  return (
    <Dialog title={`Save the rules of ${plural(changes.length, 'lesson')}?`} size="md" isOpen onClose={onClose}>
      <div className={styles.stack}>
        <div className={styles.scrolls} role="group" aria-label="Changes" tabIndex={0}>
          <ul className={classes(styles.list, styles.inset)}>
            {changes
              .sort((a, b) => Number(b.isOvertaken) - Number(a.isOvertaken))
              .map(({ lesson, title, before, policy, isOvertaken }) => (
                <li key={lesson}>
                  <div>
                    <b>{title}</b> {isOvertaken && <Badge meaning="degraded">Also changed by somebody else</Badge>}
                    <p>{policy ? policyText(policy) : 'The course’s rules'}</p>
                    <p className={styles.soft}>Until now: {policyText(before)}</p>
                  </div>
                </li>
              ))}
          </ul>
        </div>
        <ShownEffect {...preview} />
        <Form button="Save" isPrimary onSubmit={save}>
          <ReasonField />
        </Form>
      </div>
    </Dialog>
  )
}
