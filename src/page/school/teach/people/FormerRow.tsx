import type { FormerLearner } from '../../../../contract/school-teach.ts'
import { Badge } from '../../../design/index.ts'
import { pointsText } from '../../staff/effects/effect-text.ts'
import { joinWithDots } from '../../staff/format-text.ts'
import common from '../../staff/teach.module.css'
import { dayText } from '../../staff/times.ts'
import { useClass } from '../../staff/use-class.ts'
import { MoveButton, useOtherSections } from './MoveDialog.tsx'
import { formatRosterIds } from './roster.ts'

/** [SC123] Somebody who has left, with the grades that the class keeps. */
export function FormerRow({ learner, onChange }: { learner: FormerLearner; onChange(): void }) {
  const { name, entry, left, movedTo, total, grades } = learner
  const own = useClass()
  const choices = useOtherSections(own.id)
  return (
    <li>
      <div>
        <b>{name}</b> <Badge>{movedTo === null ? 'Former learner' : `Moved to ${movedTo}`}</Badge>
        <p className={common.soft}>
          {joinWithDots(
            entry !== null && formatRosterIds(entry),
            left !== null && `Left ${dayText(left)}`,
            total !== null && `Total: ${total.total} of ${total.outOf}`,
          )}
        </p>
        {grades.length > 0 && (
          <details>
            <summary>{movedTo === null ? 'Their grades' : 'Grades kept in this class'}</summary>
            {grades.map((grade) => (
              <p key={grade.lesson} className={common.soft}>
                {grade.title}: {pointsText(grade)}
              </p>
            ))}
          </details>
        )}
      </div>
      {own.canEdit && choices.length > 0 && (
        <MoveButton
          opener="Move"
          label={`Move ${name}`}
          learner={learner}
          from={own}
          choices={choices}
          onMoved={onChange}
        />
      )}
    </li>
  )
}
