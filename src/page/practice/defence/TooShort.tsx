import review from '../review/Review.module.css'
import { LessonLink } from '../review/LessonLink.tsx'

/** [DF10] Why no challenge could be drawn. */
export const TooShort = ({ lessonId, isOutdated }: { lessonId: string; isOutdated: boolean }) => (
  <p role="status" className={review.text}>
    Your code for <LessonLink id={lessonId} /> is too short for a challenge: the lab could not plant a bug in it that
    callers would notice. This does not count against you.
    {isOutdated && ' The lesson has also changed since you passed it. Checking your work there again may help.'}
  </p>
)
