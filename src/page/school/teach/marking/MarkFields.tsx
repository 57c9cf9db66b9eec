import { pointsOfMark, sumOfMark, type MarkingList } from '../../../../contract/school-marking.ts'
import { signedPoints } from '../../../../lib/signed-points.ts'
import type { MarkDraft } from '../../stores/typed-marks.ts'
import { Kbd } from '../../../design/index.ts'
import { Field } from '../../parts.tsx'
import { Options, Select, Warning } from '../../staff/controls.tsx'
import common from '../../staff/teach.module.css'
import styles from './marking.module.css'

/** So many items have a key. */
export const DIGITS = 9

export const withItemToggled = (draft: MarkDraft, id: string): MarkDraft => ({
  ...draft,
  items: draft.items.includes(id) ? draft.items.filter((one) => one !== id) : [...draft.items, id],
})

interface Props extends Pick<MarkingList, 'rubric' | 'remarks'> {
  draft: MarkDraft
  onChange(draft: MarkDraft): void
  /** The marker has finished with a field. */
  onDone(): void
}

export function MarkFields({ rubric, remarks, draft, onChange, onDone }: Props) {
  const addRemark = (remark: string) => {
    onChange({ ...draft, text: `${draft.text.trimEnd()}\n${remark}`.trimStart() })
    onDone()
  }
  return (
    <>
      {rubric && (
        <>
          <fieldset className={styles.items}>
            <legend className="visually-hidden">Rubric</legend>
            {rubric.items.map(({ id, text, points }, i) => (
              <label key={id} className={styles.item}>
                <input
                  type="checkbox"
                  checked={draft.items.includes(id)}
                  onChange={() => onChange(withItemToggled(draft, id))}
                />
                <span>{text}</span>
                <span className={styles.points}>{signedPoints(points)}</span>
                <span aria-hidden="true">{i < DIGITS && <Kbd keys={String(i + 1)} />}</span>
              </label>
            ))}
          </fieldset>
          <div className={styles.adjustment}>
            <Field
              label="Adjustment"
              type="number"
              step="any"
              data-ends-on-enter=""
              defaultValue={draft.adjustment || ''}
              onChange={({ target }) => onChange({ ...draft, adjustment: target.valueAsNumber || 0 })}
            />
            <output className={styles.points} aria-label="Points from marking">
              {pointsOfMark(rubric, draft)} of {rubric.pointsMax}
            </output>
          </div>
          {sumOfMark(rubric, draft) !== pointsOfMark(rubric, draft) && (
            <Warning>
              This adds up to {sumOfMark(rubric, draft)}, but a mark stays between 0 and {rubric.pointsMax}.
            </Warning>
          )}
        </>
      )}
      <label className={common.control}>
        Comment for the learner
        <textarea rows={2} value={draft.text} onChange={({ target }) => onChange({ ...draft, text: target.value })} />
      </label>
      {remarks.length > 0 && (
        <Select label="Reuse a remark" value="" onChange={({ target }) => addRemark(target.value)}>
          <option value="">Choose one…</option>
          <Options of={remarks.map((remark) => [remark, remark])} />
        </Select>
      )}
    </>
  )
}
