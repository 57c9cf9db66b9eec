import type { ReactNode } from 'react'
import type { ClassScheme, SchemeChange } from '../../../../contract/school-scheme.ts'
import { plural } from '../../../../lib/plural.ts'
import { Dialog } from '../../../design/Dialog.tsx'
import { toast } from '../../../design/index.ts'
import { Form } from '../../parts.tsx'
import { useSchool } from '../../use-school.ts'
import { closeDialog } from '../../staff/close-dialog.ts'
import { ReasonField, Warning } from '../../staff/controls.tsx'
import { ShownEffect } from '../../staff/effects/ShownEffect.tsx'
import { usePreview } from '../../staff/effects/use-preview.ts'
import common from '../../staff/teach.module.css'

interface Props {
  /** That of the class. */
  path: string
  title: string
  button: string
  /** Says that it has been done. */
  done: string
  saved: ClassScheme
  change: SchemeChange
  onSaved(): void
  onClose(): void
  children?: ReactNode
}

/** [SC114] Shows what a change of the scheme would do, and saves it. */
export function SchemeDialog({ path, title, button, done, saved, change, onSaved, onClose, children }: Props) {
  const school = useSchool()
  const released = saved.lessons.filter(
    ({ lesson, held }) => held > 0 && change.lessons?.[lesson]?.release === 'at-once',
  )
  const save = async ({ reason }: Record<string, string>) => {
    await school.request('PUT', `${path}/scheme`, { ...change, reason })
    onSaved()
    closeDialog(onClose)
    toast(done)
  }
  return (
    <Dialog title={title} size="md" isOpen onClose={onClose}>
      <div className={common.stack}>
        {children}
        {released.map(({ lesson, title: name, unmarked, outdated }) => (
          <div key={lesson} className={common.stack}>
            <p>Learners will see their marks and withheld checks for “{name}”. A connected platform gets the grades.</p>
            {unmarked > 0 && (
              <Warning>
                {plural(unmarked, 'submission')} {unmarked === 1 ? 'is' : 'are'} not marked yet. A grade counts in the
                total only after marking.
              </Warning>
            )}
            {outdated > 0 && (
              <Warning>
                {plural(outdated, 'learner')} will see a mark that was given to an earlier submission. Mark the one that
                counts first.
              </Warning>
            )}
          </div>
        ))}
        <ShownEffect {...usePreview(`${path}/scheme`, change)} />
        <Form button={button} isPrimary onSubmit={save}>
          <ReasonField />
        </Form>
      </div>
    </Dialog>
  )
}

/** [SC111] */
export const ReleaseDialog = ({
  lesson,
  ...dialog
}: Omit<Props, 'title' | 'button' | 'done' | 'change'> & { lesson: string }) => (
  <SchemeDialog
    {...dialog}
    title="Release the results?"
    button="Release them"
    done="The results are released."
    change={{ lessons: { [lesson]: { release: 'at-once' } } }}
  />
)
