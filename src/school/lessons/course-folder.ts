import fs from 'node:fs/promises'
import path from 'node:path'
import { toFileContent, type Files } from '../../contract/files.ts'
import type { LessonFolder } from '../../contract/lesson-folder.ts'
import { readCourse } from '../../course/lesson/course.ts'
import { readFiles } from '../../course/lesson/load.ts'
import { pathInWithheldFolder } from '../../contract/withheld.ts'
import type { SchoolCourse } from '../course/school-course.ts'
import { HttpError } from '../http/route.ts'

/** [SC105] A lesson of the course as the server's folder has it, with the school's withheld checks. */
export async function folderInCourse(course: SchoolCourse, id: string): Promise<LessonFolder> {
  const place = readCourse(course.folder).lessons.find((one) => one.id === id)
  if (place === undefined)
    throw new HttpError(409, 'The course’s folder has changed. Ask the school’s operator to restart the school.')
  const files: Files = {}
  // Reading a lesson unifies its line ends, and a folder keeps its bytes.
  for (const file of Object.keys(await readFiles(place.folder, [])))
    files[file] = toFileContent(await fs.readFile(path.join(place.folder, file)))
  const withheld = Object.entries(course.withheld.checks(id)).map(([file, text]) => [pathInWithheldFolder(file), text])
  return { id, files, withheld: Object.fromEntries(withheld) as Files }
}
