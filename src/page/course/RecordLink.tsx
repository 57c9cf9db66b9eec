import { Link } from 'wouter'
import { finishedWith } from '../shared/stores/progress/progress.ts'
import { useAppStores, useProgress } from '../shared/hooks.tsx'
import type { CoursePart } from './lesson-position.ts'
import { getPathEnd } from './next-lesson.ts'
import { hasOwnRecord, isOnPath, PATH_WORDS } from './path-name.ts'
import { TestedOut } from './TestedOut.tsx'
import { usePathName } from './use-path-name.ts'

/** Says so if the learner has finished a path with its own record, or this part, or has tested out of the part. */
export function RecordLink({ part, className }: { part: CoursePart; className?: string | undefined }) {
  const { cards } = useAppStores()
  const byLesson = useProgress((progress) => progress.byLesson)
  const name = usePathName()
  if (
    hasOwnRecord(name) &&
    finishedWith(
      cards.filter((card) => isOnPath(card, name)),
      byLesson,
    ) !== null
  )
    return (
      <>
        <p className={className}>
          You have finished {PATH_WORDS[name]}.{' '}
          <Link href={getPathEnd(name).path}>See your record, and what comes next</Link>
        </p>
        <TestedOut cards={part.cards} className={className} />
      </>
    )
  if (finishedWith(part.cards, byLesson) === null) return <TestedOut cards={part.cards} className={className} />
  return (
    <p className={className}>
      You have finished part {part.order}. <Link href={`/record/${part.id}`}>See its record</Link>
    </p>
  )
}
