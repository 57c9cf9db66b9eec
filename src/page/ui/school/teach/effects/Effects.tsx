import type { Total } from '../../../../../contract/scheme.ts'
import type { ClassEffect, LearnerEffect } from '../../../../../contract/school-scheme.ts'
import type { LessonGrade } from '../../../../../contract/school-teach.ts'
import { plural } from '../../../../../lib/plural.ts'
import { Problem } from '../../parts.tsx'
import { numberedName } from '../format-text.ts'
import common from '../teach.module.css'
import { timeText } from '../times.ts'
import { ChangeTable, type ChangeRow } from './ChangeTable.tsx'
import styles from './effects.module.css'

const shareOf = ({ total, outOf }: Total): number => (outOf === 0 ? 0 : total / outOf)

const totalText = ({ total, outOf }: Total): string =>
  total === 0 && outOf === 0 ? 'No total' : `${total} of ${outOf}`

export const totalRow = (key: string, name: string, before: Total, after: Total): ChangeRow => ({
  key,
  name,
  before: totalText(before),
  after: totalText(after),
  gain: before.outOf === 0 || after.outOf === 0 ? 0 : Math.round(1e6 * (shareOf(after) - shareOf(before))),
})

/** [SC114] What an action would do to a class's totals. */
export function EffectOnClass({ effect, problem }: { effect: ClassEffect | undefined; problem: string }) {
  if (problem !== '') return <Problem text={problem} />
  const { changed = 0, changedGrades = 0, totals = [] } = effect ?? {}
  const summary = changed === 0 ? 'Today’s totals stay the same.' : `This changes ${plural(changed, 'total')}.`
  return (
    <div className={styles.effect}>
      <p role="status">
        {changedGrades > 0 && `${plural(changedGrades, 'grade')} in this lesson will change. `}
        {effect === undefined ? 'Working out the effect…' : summary}
        {changed > totals.length && ` These ${totals.length} change most.`}
      </p>
      {changed > 0 && (
        <ChangeTable
          label="Totals that would change"
          headings={['Learner', 'Now', 'Afterwards']}
          rows={totals.map(({ learner, before, after }) => totalRow(learner.id, numberedName(learner), before, after))}
        />
      )}
    </div>
  )
}

export const pointsText = ({ isExcused, points, pointsMax }: LessonGrade): string =>
  isExcused ? 'Excused' : points === null ? 'No grade' : `${points} of ${pointsMax}`

/** A change of the grade, or else of the deadline. */
function lessonRows({ before, after }: LearnerEffect['lessons'][number]): ChangeRow[] {
  const row = { key: after.lesson, name: after.title, gain: 0 }
  if (pointsText(before) !== pointsText(after)) {
    const gain = after.isExcused || before.isExcused ? 0 : (after.points ?? 0) - (before.points ?? 0)
    return [{ ...row, before: pointsText(before), after: pointsText(after), gain }]
  }
  if (before.due === null || after.due === null || before.due === after.due) return []
  return [{ ...row, before: `Due ${timeText(before.due)}`, after: `Due ${timeText(after.due)}` }]
}

/** [SC114] What an action would do to one learner. Without an `effect`, it shows nothing. */
export function EffectOnLearner({ effect, problem }: { effect: LearnerEffect | undefined; problem: string }) {
  const total = effect && totalRow('total', 'Total', effect.before, effect.after)
  const rows = [
    ...(total && total.before !== total.after ? [total] : []),
    ...(effect?.lessons.flatMap(lessonRows) ?? []),
  ]
  return (
    <div className={styles.effect} aria-live="polite">
      {problem !== '' && <p className={common.soft}>{problem}</p>}
      {effect && rows.length === 0 && <p className={common.soft}>This changes no grade.</p>}
      {rows.length > 0 && (
        <ChangeTable label="What would change" headings={['If you save', 'Now', 'Afterwards']} rows={rows} />
      )}
    </div>
  )
}
