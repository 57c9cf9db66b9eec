import { isNumbered } from '../../course/lesson/archive/numbered-editions.ts'
import { isInstalled } from '../../course/lesson/built-in.ts'
import { readCourse } from '../../course/lesson/course.ts'
import type { LessonOnDisk } from '../../course/lesson/load.ts'
import { plural } from '../../lib/plural.ts'
import { applyUpdates, planUpdates } from './update.ts'

/** [D42] Archives a course that is being published. Returns what to tell its author, or ''. `loaded`: its lessons, if at hand. */
export async function archivePublished(root: string, loaded?: readonly LessonOnDisk[]): Promise<string> {
  const course = readCourse(root)
  // An edit of Faultline's own lessons needs a message, and a test asks for it.
  if (isNumbered(course) || isInstalled(course.folder)) return ''
  const updates = await planUpdates(course, { loaded })
  applyUpdates(updates)
  if (updates.length === 0) return ''
  return (
    `Archived this edition of ${plural(updates.length, 'lesson')} in ${course.folder}. ` +
    'Commit the archives, so that work on this edition can still be graded after you change a lesson.'
  )
}
