import type { SittingLesson } from '../../course/sitting/plan.ts'
import { archiveOf } from './archive.ts'
import { editionsOf } from './course.ts'

/** [Z10] Tells the author if sittings of the lesson as it is now could not be graded after its next change. */
export async function archiveNote(dir: string, lesson: SittingLesson): Promise<string> {
  const { current, archived } = await editionsOf(lesson, dir)
  if (archived.some(({ id }) => id === current)) return ''
  return (
    `${archiveOf(dir)} does not have this edition of ${lesson.id} yet. Its sittings need it to be graded after ` +
    'the lesson has changed. `faultline build` adds it, and so does `faultline check --fix`.'
  )
}
