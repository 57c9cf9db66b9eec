import { Fragment } from 'react'
import { Link } from 'wouter'
import { selectRequiredLessons } from '../../../contract/course-editions.ts'
import { isComplete } from '../../shared/stores/progress/progress.ts'
import { useAppStores, useProgress } from '../../shared/hooks.tsx'
import { groupByPart } from '../../course/lesson-position.ts'
import { getLearnerPath } from '../../course/next-lesson.ts'
import { getPathName } from '../../course/path-name.ts'
import { usePathName } from '../../course/use-path-name.ts'

/** Names the parts of the course that come before a sitting, and those of them that the learner has yet to finish. */
export function Prerequisites({ lessonId }: { lessonId: string }) {
  const all = useAppStores().cards
  const byLesson = useProgress((progress) => progress.byLesson)
  const isLoaded = useProgress((progress) => progress.loaded)
  // The short course has only some lessons of these parts.
  const name = getPathName(all, { corePath: usePathName() !== 'all' })
  const parts = groupByPart(getLearnerPath(selectRequiredLessons(all), byLesson, name))
  const own = parts.findIndex(({ cards }) => cards.some(({ id }) => id === lessonId))
  const earlier = parts.slice(0, Math.max(0, own))
  if (earlier.length === 0) return null
  const unfinished = earlier.filter(({ cards }) => cards.some(({ id }) => !isComplete(byLesson[id])))
  const [first, last] = [earlier[0]!.order, earlier.at(-1)!.order]
  return (
    <p>
      You should already know {first === last ? `part ${first}` : `parts ${first} to ${last}`} of the course.{' '}
      {isLoaded &&
        (unfinished.length === 0
          ? `You have finished every ${name === 'core' ? 'core ' : ''}lesson in ${first === last ? 'that part' : 'those parts'}.`
          : 'Not finished yet: ')}
      {isLoaded &&
        unfinished.map(({ id, title }, i) => (
          <Fragment key={id}>
            <Link href={`/part/${id}`}>{title}</Link>
            {i < unfinished.length - 1 ? ', ' : '.'}
          </Fragment>
        ))}
    </p>
  )
}
