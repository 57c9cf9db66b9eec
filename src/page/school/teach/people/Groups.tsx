import { useState } from 'react'
import { followsByDefault, MAX_GROUP_SIZE } from '../../../../contract/school-scheme.ts'
import type { ClassGroups, GroupLesson } from '../../../../contract/school-scheme.ts'
import type { Member } from '../../../../contract/school-teach.ts'
import { plural } from '../../../../lib/plural.ts'
import { Button, classes } from '../../../design/index.ts'
import { Field, Form, Problem } from '../../parts.tsx'
import { useResource } from '../../use-resource.ts'
import { useSchool } from '../../use-school.ts'
import { closeDialog } from '../../staff/close-dialog.ts'
import { Card, Tick } from '../../staff/controls.tsx'
import { DraftDialog } from '../DraftDialog.tsx'
import { ShownEffect } from '../../staff/effects/ShownEffect.tsx'
import { usePreview } from '../../staff/effects/use-preview.ts'
import { nameAndNumber } from '../../staff/format-text.ts'
import common from '../../staff/teach.module.css'
import { useClass } from '../../staff/use-class.ts'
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
        <span className={common.soft}>Groups apply to lessons set as group work under Scheme.</span>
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
  const { data, problem: notLoaded } = useResource<ClassGroups>(path)
  // Until a tick is changed, the school decides, and so also covers a lesson whose first hand-in arrives meanwhile.
  const [lessons, setLessons] = useState<string[]>()
  const isEdited = Object.keys(groups).length > 0 || lessons !== undefined
  const preview = usePreview(path, isEdited ? { groups, lessons } : null)
  const save = async () => {
    await school.request('PUT', path, { groups, lessons })
    onChange()
    closeDialog(onClose)
  }
  return (
    <DraftDialog title="Groups" isEdited={isEdited} onClose={onClose}>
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
        <p className={common.soft}>
          Learners with the same group name work together. A learner who changes group keeps their own hand-ins, loses
          the old group’s other work, and gets the new group’s.
        </p>
        {data !== undefined && data.lessons.length > 0 && (
          <LessonTicks all={data.lessons} chosen={lessons} onChange={setLessons} />
        )}
        <Problem text={notLoaded} />
        {isEdited && <ShownEffect {...preview} />}
        <Form button="Save the groups" isPrimary onSubmit={save} />
      </div>
    </DraftDialog>
  )
}

interface LessonTicksProps {
  all: GroupLesson[]
  chosen: string[] | undefined
  onChange(chosen: string[]): void
}

function hintOf({ isKept, isOver }: GroupLesson): string {
  if (isKept) return 'This lesson uses earlier groups. Tick it only to replace them.'
  return isOver ? 'This lesson is over. Tick it only if its groups were wrong.' : 'Untick this lesson if it is over.'
}

/** [SC153] */
function LessonTicks({ all, chosen, onChange }: LessonTicksProps) {
  const ticked = chosen ?? all.filter(followsByDefault).map(({ lesson }) => lesson)
  return (
    <fieldset className={common.fieldset}>
      <legend>Also apply these groups to lessons with hand-ins</legend>
      {all.map((one) => (
        <Tick
          key={one.lesson}
          label={one.title}
          hint={hintOf(one)}
          checked={ticked.includes(one.lesson)}
          onChange={({ target }) =>
            onChange(target.checked ? [...ticked, one.lesson] : ticked.filter((id) => id !== one.lesson))
          }
        />
      ))}
      <p className={common.soft}>An unticked lesson keeps its current groups, even for late work.</p>
    </fieldset>
  )
}
