import { useState } from 'react'
import { MAX_GROUP_SIZE, type GroupChange } from '../../../../../contract/school-scheme.ts'
import type { Member } from '../../../../../contract/school-teach.ts'
import { plural } from '../../../../../lib/plural.ts'
import { Button, classes } from '../../../design/index.ts'
import { Field, Form, Problem } from '../../parts.tsx'
import { useSchool } from '../../use-school.ts'
import { closeDialog } from '../close-dialog.ts'
import { Card, Warning } from '../controls.tsx'
import { DraftDialog } from '../DraftDialog.tsx'
import { ChangeTable } from '../effects/ChangeTable.tsx'
import { usePreview } from '../effects/use-preview.ts'
import { nameAndNumber, numberedName } from '../format-text.ts'
import common from '../teach.module.css'
import { useClass } from '../use-class.ts'
import styles from './people.module.css'
import type { RosterProps } from './roster.ts'

type Names = Record<string, string>

/** [SC120] */
export function Groups({ roster, onChange }: RosterProps) {
  const { canEdit } = useClass()
  const [isOpen, setOpen] = useState(false)
  const learners = roster.members.filter(({ role, deleted }) => role === 'learner' && deleted === null)
  const alone = learners.filter(({ group }) => group === null).length
  const count = new Set(learners.flatMap(({ group }) => group ?? [])).size
  if (learners.length < 2) return null
  return (
    <Card title="Groups">
      <p>
        {count === 0
          ? 'Everybody works alone.'
          : `${plural(count, 'group')}, and ${plural(alone, 'learner')} without one.`}{' '}
        <span className={common.soft}>Groups apply to the lessons that are group work, under Scheme.</span>
      </p>
      {canEdit && (
        <div>
          <Button onPress={() => setOpen(true)}>{count === 0 ? 'Form groups…' : 'Change the groups…'}</Button>
        </div>
      )}
      {isOpen && <GroupsDialog learners={learners} onChange={onChange} onClose={() => setOpen(false)} />}
    </Card>
  )
}

/** Spreads those without a group evenly over new groups. Their ids are random, and so is that order. */
function drawGroups(learners: readonly Member[], names: Names, size: number): Names {
  const nameOf = ({ id, group }: Member): string => (names[id] ?? group ?? '').trim()
  const alone = learners
    .filter((one) => nameOf(one) === '')
    .map(({ id }) => id)
    .sort()
  const taken = new Set(learners.map(nameOf))
  const free = learners.map((_, i) => `Group ${i + 1}`).filter((name) => !taken.has(name))
  const count = Math.max(1, Math.floor(alone.length / size), Math.ceil(alone.length / MAX_GROUP_SIZE))
  return { ...names, ...Object.fromEntries(alone.map((id, i) => [id, free[i % count]!])) }
}

function GroupsDialog({ learners, onChange, onClose }: { learners: Member[]; onChange(): void; onClose(): void }) {
  const school = useSchool()
  const path = `${useClass().path}/groups`
  const [names, setNames] = useState<Names>({})
  const groups = Object.fromEntries(Object.entries(names).map(([id, name]) => [id, name.trim() || null]))
  const { effect, problem } = usePreview<GroupChange>(path, Object.keys(groups).length > 0 ? { groups } : null)
  const save = async () => {
    await school.request('PUT', path, { groups })
    onChange()
    closeDialog(onClose)
  }
  return (
    <DraftDialog title="Groups" isEdited={Object.keys(names).length > 0} onClose={onClose}>
      <div className={common.stack}>
        <Form
          button="Draw groups for the rest"
          onSubmit={async ({ size }) => setNames(drawGroups(learners, names, Number(size)))}
        >
          <Field
            label="Members in a group"
            name="size"
            type="number"
            min={2}
            max={MAX_GROUP_SIZE}
            required
            defaultValue={2}
          />
        </Form>
        <div className={classes(common.scrolls, styles.groups)}>
          {learners.map((one) => (
            <Field
              key={one.id}
              label={nameAndNumber(one)}
              placeholder="No group"
              maxLength={100}
              value={names[one.id] ?? one.group ?? ''}
              onChange={({ target }) => setNames({ ...names, [one.id]: target.value })}
            />
          ))}
        </div>
        <Problem text={problem} />
        <p className={common.soft}>
          Learners with the same group name work together. Whoever changes group keeps their grades.
        </p>
        {effect !== undefined && effect.gains.length > 0 && (
          <ChangeTable
            label="Grades from work that the group has handed in"
            headings={['Gets the group’s work', 'Now', 'Afterwards']}
            rows={effect.gains.map(({ learner, title, points, pointsMax }, i) => ({
              key: String(i),
              name: `${numberedName(learner)}: ${title}`,
              before: 'No hand-in',
              after: points === null ? 'No grade yet' : `${points} of ${pointsMax}`,
              gain: 1,
            }))}
          />
        )}
        {effect !== undefined && effect.gains.length > 0 && (
          <Warning>Leaving the group does not take this work away again. You could only override its points.</Warning>
        )}
        <Form button="Save the groups" isPrimary onSubmit={save} />
      </div>
    </DraftDialog>
  )
}
