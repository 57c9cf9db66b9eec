import { basename, dirname, join, resolve } from 'node:path'
import type { Files } from '../../contract/files.ts'
import type { SourceProblem } from '../../contract/lab.ts'
import { builtInFolder, type Course } from './course.ts'
import { followMilestones } from './follow-milestones.ts'
import type { EarlierMilestone } from './inherit-files.ts'
import { isFile } from './lesson-folders.ts'

/**
 * [D16] Returns the milestones that the lesson in `folder` continues. Each is looked for in the course of the one that
 * names it, and then among the built-in lessons.
 */
export function earlierMilestones(
  folder: string,
  files: Files,
  course: Course,
  read: (folder: string) => Promise<Files>,
  problems: SourceProblem[],
): Promise<EarlierMilestone[]> {
  const find = async (id: string, from: string) => {
    const place = folderOf(id, from, course)
    return place === undefined ? undefined : { place, files: await read(place) }
  }
  return followMilestones({ id: idOf(folder), place: folder, files }, find, problems)
}

const idOf = (folder: string): string => `${basename(dirname(resolve(folder)))}/${basename(resolve(folder))}`

function folderOf(id: string, from: string, course: Course): string | undefined {
  const beside = join(from, '..', '..', id)
  if (isFile(join(beside, 'lesson.md'))) return beside
  return course.available.lessons.builtIn.includes(id) ? builtInFolder(course, id) : undefined
}
