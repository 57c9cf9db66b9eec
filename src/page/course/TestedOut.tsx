import { countText } from '../../views/reducers/units.ts'
import type { LessonCard } from '../shared/stores/contract.ts'
import { useProgress } from '../shared/hooks.tsx'
import { groupByPart } from './lesson-position.ts'
import { listTestedOutLessons } from './next-lesson.ts'
import { hasOwnRecord } from './path-name.ts'
import { usePathName } from './use-path-name.ts'

/** [D26] Explains why the learner's path has fewer of these lessons than before. */
export function TestedOut({ cards, className }: { cards: readonly LessonCard[]; className?: string | undefined }) {
  const byLesson = useProgress((progress) => progress.byLesson)
  const skipped = listTestedOutLessons(cards, byLesson)
  const path = hasOwnRecord(usePathName()) ? 'the core path' : 'your path'
  if (skipped.length === 0) return null
  const parts = groupByPart(skipped).map(({ order }) => String(order))
  return (
    <p className={className}>
      You have tested out of {parts.length === 1 ? 'part' : 'parts'} {new Intl.ListFormat('en-GB').format(parts)}, so{' '}
      {path} skips {countText(skipped.length, 'lesson')}. You can still open any lesson.
    </p>
  )
}
