import review from '../review/Review.module.css'
import { LessonLink } from '../review/LessonLink.tsx'

/** [DF10] Why no challenge could be drawn. */
export const TooShort = ({ lessonId, isOutdated }: { lessonId: string; isOutdated: boolean }) => (
  <p role="status" className={review.text}>
    Your code for <LessonLink id={lessonId} /> is too short for a challenge: the lab found no bug to put into it that it
    could also prove. Nothing counts against you.
    {isOutdated && ' The lesson has also changed since your pass. It may help to check your work there once more.'}
  </p>
)
