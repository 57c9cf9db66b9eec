import { COUNTS, MAX_WEIGHT, RELEASES } from '../../../../contract/scheme.ts'
import type { Counts, LessonScheme, Release } from '../../../../contract/scheme.ts'
import { isDefenceId } from '../../../../contract/school-defences.ts'
import type { ClassScheme } from '../../../../contract/school-scheme.ts'
import { plural } from '../../../../lib/plural.ts'
import { useAppStores } from '../../../shared/hooks.tsx'
import { Button } from '../../../design/index.ts'
import { Options } from '../../staff/controls.tsx'
import { joinWithDots } from '../../staff/format-text.ts'
import { dayText } from '../../staff/times.ts'
import { useClass } from '../../staff/use-class.ts'

export const COUNTS_AS: Record<Counts, string> = {
  normal: 'Graded',
  always: 'Graded, never dropped',
  bonus: 'Bonus points',
  practice: 'Practice',
}

export const RELEASED: Record<Release, string> = {
  'at-once': 'At once',
  deadline: 'At the deadline',
  'on-request': 'When I release them',
}

interface Props {
  saved: ClassScheme['lessons'][number]
  edit: Partial<LessonScheme> | undefined
  onEdit(change: Partial<LessonScheme>): void
  onRelease(): void
}

export function SchemeRow({ saved, edit, onEdit, onRelease }: Props) {
  const { lesson, title, pointsMax, due, held, weight, counts, release, isGroupWork } = { ...saved, ...edit }
  const disabled = !useClass().canEdit
  const isSitting = useAppStores().cards.find(({ id }) => id === lesson)?.isSitting || isDefenceId(lesson)
  // Practice disables the weight's field, so a wrong weight could not be corrected.
  const setCounts = (next: Counts) => onEdit({ counts: next, ...(next === 'practice' && { weight: saved.weight }) })
  return (
    <tr data-edited={edit && ''}>
      <th scope="row">
        {title}
        <small>{joinWithDots(plural(pointsMax, 'point'), due === null ? 'no deadline' : `due ${dayText(due)}`)}</small>
      </th>
      <td data-label="Counts as">
        <select
          aria-label={`${title} counts as`}
          disabled={disabled}
          value={counts}
          onChange={({ target }) => setCounts(target.value as Counts)}
        >
          <Options of={COUNTS.map((one) => [one, COUNTS_AS[one]])} />
        </select>
      </td>
      <td data-label="Weight">
        <input
          aria-label={`Weight of ${title}`}
          type="number"
          min={0}
          max={MAX_WEIGHT}
          step="any"
          disabled={disabled || counts === 'practice'}
          value={Number.isNaN(weight) ? '' : weight}
          onChange={({ target }) => onEdit({ weight: target.valueAsNumber })}
        />
      </td>
      <td data-label="Learners get their results">
        <select
          aria-label={`Results of ${title}`}
          disabled={disabled}
          value={release}
          onChange={({ target }) => onEdit({ release: target.value as Release })}
        >
          <Options of={RELEASES.map((one) => [one, RELEASED[one]])} />
        </select>{' '}
        {held > 0 && !disabled && edit?.release === undefined && (
          <Button size="sm" aria-label={`Release the results of ${title}`} onPress={onRelease}>
            Release {plural(held, 'result')}…
          </Button>
        )}
        {release === 'deadline' && due === null && <small>With no deadline, results stay hidden.</small>}
      </td>
      <td data-label={isSitting ? undefined : 'Group work'}>
        {!isSitting && (
          <input
            aria-label={`${title} is group work`}
            type="checkbox"
            disabled={disabled}
            checked={isGroupWork}
            onChange={({ target }) => onEdit({ isGroupWork: target.checked })}
          />
        )}
      </td>
    </tr>
  )
}
