import { isOfLesson, extractLessonFolder } from '../../../authoring/sharing/import-export-folder.ts'
import { toFileContent, type Files } from '../../../contract/files.ts'
import { LESSON_LIMITS, type LessonFolder } from '../../../contract/lesson-folder.ts'
import { plural } from '../../../lib/plural.ts'
import type { Upload } from './authoring.ts'

/** [AU10] Reads the lesson in the folder `place` of a zip or a folder: all of it, or else none. */
export async function readUpload({ name, origin, entries, left }: Upload, place: string): Promise<LessonFolder> {
  const own = entries.filter(({ path }) => isOfLesson(place, path))
  const lost = left.find(({ path }) => isOfLesson(place, path))
  if (lost) throw new Error(`${lost.path} in ${origin} cannot be read: ${lost.why}.`)
  const bytes = own.reduce((sum, { size }) => sum + size, 0)
  if (own.length > LESSON_LIMITS.files || bytes > LESSON_LIMITS.bytes)
    throw new Error(
      `The lesson in ${origin} has ${plural(own.length, 'file')}, totalling ${Math.ceil(bytes / 1e5) / 10} MB. ` +
        `The limits are ${LESSON_LIMITS.files} files and ${LESSON_LIMITS.bytes / 1e6} MB: remove unneeded files.`,
    )
  const files: Files = {}
  for (const { path, read } of own) files[path] = toFileContent(await read(new AbortController().signal))
  return extractLessonFolder(place, files, name)
}

export const missingLessonError = ({ origin }: Upload): Error =>
  new Error(
    `${origin} has no lesson.md, so it is not a lesson. To make one from a project, import it into the playground first.`,
  )
