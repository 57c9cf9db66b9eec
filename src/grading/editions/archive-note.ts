import { Archive } from '../../course/lesson/archive/archive.ts'
import { listCurrentEditions, lessonEntry } from '../../course/lesson/archive/lesson-entries.ts'
import type { LessonOnDisk } from '../../course/lesson/load.ts'
import { isSitting, type SittingLesson } from '../../course/sitting/plan.ts'
import { shownPath } from './update-commands.ts'
import { getCourseArchivePath } from './archive.ts'
import { loadSittingEditions } from './course.ts'

/** [Z10] Tells the author if sittings of the lesson as it is now could not be graded after its next change. */
export async function archiveNote(dir: string, lesson: SittingLesson): Promise<string> {
  const { current, archived, file } = await loadSittingEditions(lesson, dir)
  if (archived.some(({ id }) => id === current)) return ''
  if (file !== undefined) return reminder(dir)
  return (
    `${getCourseArchivePath(dir)} does not have this edition of ${lesson.id} yet. Its sittings need it to be graded after ` +
    'the lesson has changed. `faultline build` adds it, and so does `faultline check --fix`.'
  )
}

/** [D42] Tells the author of any other lesson if it has an archive that lacks its starter and checks as they are now. */
export function starterNote(loaded: LessonOnDisk): string {
  if (isSitting(loaded.lesson) || loaded.chosenBy !== undefined || loaded.problems.length > 0) return ''
  const archive = Archive.ofLesson(loaded.folder)
  const isArchived = () => listCurrentEditions(loaded).every((edition) => archive.has(lessonEntry(archive, edition)))
  return !archive.exists || isArchived() ? '' : reminder(loaded.folder)
}

const reminder = (folder: string): string =>
  `This edition is not archived yet. Before you publish it, run: npx faultline archive ${shownPath(folder)}`
