import { X } from 'lucide-react'
import { useState } from 'react'
import { MARKING_LIMITS, type MarkingList, type Rubric } from '../../../../contract/school-marking.ts'
import { plural } from '../../../../lib/plural.ts'
import { Button, IconButton } from '../../../design/index.ts'
import { Field, Form } from '../../parts.tsx'
import { useSchool } from '../../use-school.ts'
import { closeDialog } from '../../staff/close-dialog.ts'
import { Select, Tick, Warning } from '../../staff/controls.tsx'
import { DraftDialog } from '../DraftDialog.tsx'
import { ShownEffect } from '../../staff/effects/ShownEffect.tsx'
import { usePreview } from '../../staff/effects/use-preview.ts'
import common from '../../staff/teach.module.css'
import { useClass } from '../../staff/use-class.ts'
import styles from './marking.module.css'

interface Props {
  lesson: string
  list: MarkingList
  /** Learners would see each mark as soon as it is saved. */
  isReleased: boolean
  onSaved(): void
  onClose(): void
}

interface Row {
  id: string
  text: string
  points: string
}

const newRow = (): Row => ({ id: crypto.randomUUID(), text: '', points: '' })

/** Says what a marker would not expect of a rubric; '' if nothing. */
function findSurprise({ pointsMax, startsFull, items }: Rubric): string {
  const most = items.reduce((sum, { points }) => sum + Math.max(0, points), 0)
  if (items.length === 0) return ''
  if (startsFull && items.every(({ points }) => points >= 0))
    return 'Marks start at the maximum, so these items change nothing. Write deductions as negative numbers.'
  return !startsFull && most < pointsMax ? `These items add up to at most ${most} of the ${pointsMax} points.` : ''
}

/** [SC117] */
export function RubricDialog({ lesson, list: { rubric, revision, uses }, isReleased, onSaved, onClose }: Props) {
  const school = useSchool()
  const { path: ofClass } = useClass()
  const [follows] = useState(revision)
  const [maximum, setMaximum] = useState(String(rubric?.pointsMax ?? ''))
  const [startsFull, setStartsFull] = useState(rubric?.startsFull ?? false)
  const [rows, setRows] = useState(
    () => rubric?.items.map((item) => ({ ...item, points: String(item.points) })) ?? [newRow()],
  )
  const [added, setAdded] = useState('')
  const [removes, setRemoves] = useState(false)
  const items = rows
    .filter(({ text, points }) => text + points !== '')
    .map((row) => ({ ...row, points: Number(row.points) }))
  const typed: Rubric = { pointsMax: Number(maximum), startsFull, items }
  const [opened] = useState(JSON.stringify(typed))
  const [holds, setHolds] = useState(true)
  const canHold = rubric === null && isReleased
  const path = `${ofClass}/rubrics/${lesson}`
  const body = { rubric: removes ? null : typed, follows, holdsResults: canHold && holds }
  const isComplete = removes || (typed.pointsMax > 0 && items.every(({ text }) => text.trim() !== ''))
  const preview = usePreview(path, isComplete ? body : null)
  const surprise = isComplete && !removes ? findSurprise(typed) : ''
  const edit = (id: string, change: Partial<Row>) =>
    setRows(rows.map((row) => (row.id === id ? { ...row, ...change } : row)))
  const add = () => {
    const row = newRow()
    setRows([...rows, row])
    setAdded(row.id)
  }
  const save = async () => {
    await school.request('PUT', path, body)
    onSaved()
    closeDialog(onClose)
  }
  return (
    <DraftDialog
      title={rubric ? 'Edit the rubric' : 'Write a rubric'}
      isEdited={JSON.stringify(typed) !== opened}
      onClose={onClose}
    >
      <Form button={removes ? 'Remove the rubric' : 'Save the rubric'} isPrimary onSubmit={save}>
        <div className={common.fields}>
          <Field
            label="Points from marking, in addition to the checks"
            type="number"
            min={0}
            step="any"
            required={!removes}
            value={maximum}
            onChange={({ target }) => setMaximum(target.value)}
          />
          <Select
            label="A mark starts"
            value={String(startsFull)}
            onChange={({ target }) => setStartsFull(target.value === 'true')}
          >
            <option value="false">At 0, and items add points</option>
            <option value="true">At the maximum, and items deduct points</option>
          </Select>
        </div>
        {rows.map(({ id, text, points }, i) => (
          <div key={id} className={styles.rubricItem}>
            <Field
              label={`Item ${i + 1}${Object.hasOwn(uses, id) ? `, ticked in ${plural(uses[id]!, 'mark')}` : ''}`}
              maxLength={500}
              autoFocus={id === added}
              value={text}
              onChange={({ target }) => edit(id, { text: target.value })}
            />
            <Field
              label="Points"
              aria-label={`Points for item ${i + 1}`}
              type="number"
              step="any"
              required={text !== '' && !removes}
              value={points}
              onChange={({ target }) => edit(id, { points: target.value })}
            />
            <IconButton label={`Remove item ${i + 1}`} onPress={() => setRows(rows.filter((row) => row.id !== id))}>
              <X />
            </IconButton>
          </div>
        ))}
        <div className={common.fieldset}>
          <div>
            <Button size="sm" isDisabled={rows.length >= MARKING_LIMITS.items} onPress={add}>
              Add an item
            </Button>
          </div>
          {surprise !== '' && <Warning>{surprise}</Warning>}
          {canHold && (
            <Tick
              label="Hold the results back until I release them"
              hint="Otherwise, learners see each mark as soon as it is saved."
              checked={holds}
              onChange={({ target }) => setHolds(target.checked)}
            />
          )}
          {rubric !== null && (
            <Tick
              label="Remove the rubric, so that marks no longer count"
              checked={removes}
              onChange={({ target }) => setRemoves(target.checked)}
            />
          )}
        </div>
        {isComplete && <ShownEffect {...preview} />}
      </Form>
    </DraftDialog>
  )
}
