import { join } from 'node:path'
import type { Lesson } from '../../contract/lesson.ts'
import { isFolder, listSubfolders } from './lesson-folders.ts'
import type { NameReader } from './name-reader.ts'
import type { CourseSettings } from './schema.ts'

/** What course.yaml says about the short course. Without one, both lists are empty. */
export interface ShortCourse {
  /** Ids, in the order of the course. */
  lessons: string[]
  /** The tasks that its last lesson may draw. Empty for all. */
  tasks: string[]
}

/** [D27] A mistake is reported, and its name is left out. */
export function resolveShortCourse({ shortCourse }: CourseSettings, reader: NameReader): ShortCourse {
  if (shortCourse === undefined) return { lessons: [], tasks: [] }
  const { lessons, named, report } = reader
  const chosen: (typeof lessons)[number][] = []
  for (const [i, name] of shortCourse.lessons.entries()) {
    const at = ['shortCourse', 'lessons', i]
    const [its, previous] = [named(name, at), chosen.at(-1)]
    if (its.some((one) => chosen.includes(one))) report(at, `${name} is already in the short course`, 'Name it once.')
    else if (its[0] && previous && lessons.indexOf(its[0]) < lessons.indexOf(previous))
      report(at, `${name} comes before ${previous.id} in the course`, 'List the lessons in the order of the course.')
    else chosen.push(...its)
  }
  if (chosen.length === lessons.length)
    report(['shortCourse'], 'the short course has every lesson', 'Leave some out, or remove `shortCourse`.')
  const last = chosen.at(-1)
  return {
    lessons: chosen.map(({ id }) => id),
    tasks: last && shortCourse.tasks ? resolveTasks(shortCourse.tasks, last, reader) : [],
  }
}

function resolveTasks(
  names: string[],
  { id, folder }: NameReader['lessons'][number],
  { report }: NameReader,
): string[] {
  const at = ['shortCourse', 'tasks']
  if (!isFolder(join(folder, 'tasks')))
    return report(at, `the short course ends with ${id}, which has no tasks`, 'End with a drill, or remove `tasks`.')
  const known = listSubfolders(join(folder, 'tasks'))
  return names.flatMap((name, i) =>
    known.includes(name) ? name : report([...at, i], `${id} has no task ${name}`, `It has ${known.join(', ')}.`),
  )
}

/** What a lesson has to know about the short course. */
export const placeInShortCourse = (
  { lessons, tasks }: ShortCourse,
  { id }: Lesson,
): Pick<Lesson, 'isInShortCourse' | 'shortCourseTasks'> => ({
  ...(lessons.includes(id) && { isInShortCourse: true }),
  ...(lessons.at(-1) === id && tasks.length > 0 && { shortCourseTasks: tasks }),
})
