import path from 'node:path'
import { ARCHIVE } from '../../contract/edition.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { isInstalled } from '../../course/lesson/built-in.ts'
import { lessonsFolder, type Course } from '../../course/lesson/course.ts'
import { listSubfolders, isFile, isFolder } from '../../course/lesson/lesson-folders.ts'
import { openCourse } from '../../node/find-lessons.ts'
import { resolveLessons } from '../../node/resolve-lessons.ts'

/** `lessons`: the course's lessons/. Without `folders`, the whole course is meant. */
interface Named {
  lessons: string
  folders?: string[]
}

/** Finds the course that the arguments of `archive` belong to, and its folders that they name. */
export function foldersToArchive(paths: readonly string[]): { course: Course; folders: string[] | undefined } {
  const named = (paths.length > 0 ? paths : ['lessons']).map(namedBy)
  const { lessons } = named[0]!
  if (named.some((other) => path.resolve(other.lessons) !== path.resolve(lessons)))
    throw new UsageError('these folders belong to several courses. Archive one course at a time.')
  const isWhole = named.some(({ folders }) => folders === undefined)
  return {
    course: openCourse(lessons),
    folders: isWhole ? undefined : [...new Set(named.flatMap(({ folders }) => folders!))],
  }
}

function namedBy(given: string): Named {
  if (isInstalled(given)) throw builtIn(given)
  const place = path.resolve(given)
  const isTemplates = (folder: string): boolean => path.basename(folder) === 'sandbox-templates'
  if (isTemplates(place) && isFolder(place)) return templates(place, listSubfolders(place))
  if (isTemplates(path.dirname(place)) && (isFolder(place) || isFile(`${place}.${ARCHIVE}`)))
    return templates(path.dirname(place), [path.basename(place)])
  const named = resolveLessons(given)
  const lessons = named[0] && (named[0].chosenBy ?? lessonsFolder(named[0].folder))
  if (lessons && [place, path.join(place, 'lessons')].includes(path.resolve(lessons))) return { lessons }
  const own = named.filter(({ folder, chosenBy }) => chosenBy === undefined && !isInstalled(folder))
  if (lessons === undefined || own.length === 0) throw builtIn(given)
  const idOf = (folder: string): string => path.relative(lessons, folder).replaceAll(path.sep, '/')
  return { lessons, folders: own.map(({ folder }) => `lessons/${idOf(folder)}`) }
}

function templates(folder: string, names: string[]): Named {
  const lessons = path.relative('.', path.join(folder, '..', 'lessons')) || '.'
  if (!isFolder(lessons)) throw new UsageError(`there is no course beside ${folder}: the lessons/ folder is missing.`)
  return { lessons, folders: names.map((name) => `sandbox-templates/${name}`) }
}

const builtIn = (given: string): UsageError =>
  new UsageError(`${given} has no lesson of your own. Built-in lessons come with their archives.`)
