import { Link } from 'wouter'
import { countText } from '../../views/reducers/units.ts'
import type { LessonCard } from '../shared/stores/contract.ts'
import { isComplete } from '../shared/stores/progress/progress.ts'
import { useAppStores, useProgress } from '../shared/hooks.tsx'
import { filterCoreLessons, listTestedOutLessons } from './next-lesson.ts'
import { hasOwnRecord } from './path-name.ts'
import { usePathName } from './use-path-name.ts'

/** [D26] Offers to test out of a part, or says that the learner has. */
export function TestOut({ part, className }: { part: string; className?: string | undefined }) {
  const cards = useAppStores().cards.filter((card) => card.part.id === part)
  const byLesson = useProgress((progress) => progress.byLesson)
  const test = cards.find(({ testsOut }) => testsOut)
  const skipped = listTestedOutLessons(cards, byLesson).length
  if (hasOwnRecord(usePathName())) return null
  if (skipped > 0)
    return <p className={className}>Tested out: you passed the test, so you can skip {countText(skipped, 'lesson')}.</p>
  if (test === undefined || filterCoreLessons(cards).every((card) => card === test || isComplete(byLesson[card.id])))
    return null
  return (
    <p className={className}>
      {isComplete(byLesson[test.id]) ? 'You used the solution to pass the test.' : 'Know this already?'}{' '}
      <Link href={`/lesson/${test.id}`} onClick={() => void explain(test)}>
        Test out
      </Link>{' '}
      in about {test.minutes} min, and skip the other core lessons.
    </p>
  )
}

/** The notice stays until the lesson is left, because a timed one can be over before a slow connection has loaded that. */
async function explain({ id, part }: LessonCard): Promise<void> {
  // Toasts come with the lesson's code, which the first page does without. The lesson reports it if that cannot be loaded.
  const toasts = await import('../design/Toast.tsx').catch(() => null)
  const close = toasts?.persistentToast(
    `To test out of “${part.title}”, pass all of this lesson’s checks without using the solution.`,
  )
  while (location.hash.includes(`/lesson/${id}`))
    await new Promise((resolve) => {
      addEventListener('hashchange', resolve, { once: true })
    })
  close?.()
}
