import fs from 'node:fs'
import path from 'node:path'
import type { SourceProblem } from '../contract/lab.ts'
import type { OutsideWorld } from '../contract/outside-world.ts'
import { isInstalled } from '../course/lesson/built-in.ts'
import { buildCatalogue, type CataloguePart } from '../course/lesson/catalogue.ts'
import { BUILT_IN_LESSONS, readCourse, type Course, type CourseLesson } from '../course/lesson/course.ts'
import { isFile, isFolder, misplacedLessons } from '../course/lesson/lesson-folders.ts'
import { loadLesson, loadWorld, type LessonOnDisk } from '../course/lesson/load.ts'
import {
  fullName,
  hasPrefix,
  resolveLessonName,
  BUILT_IN_PREFIX,
  shortName,
  suggestLessonName,
  type Library,
  type ResolvedName,
} from '../course/lesson/lesson-names.ts'
import { formatCodeList } from '../lab/problems.ts'
import { UsageError } from '../contract/usage-error.ts'
import { isUnpackedEdition } from '../course/lesson/edition-folders.ts'
import { escapeControlChars } from '../lib/terminal-text.ts'
import { warnOnce } from './warnings.ts'

/** How commands find the course and the lessons that their arguments name. */
export interface LessonLocation {
  folder: string
  /** For a built-in lesson: the lessons/ of the course that has chosen it. */
  chosenBy?: string
}

/** A built-in lesson that a course has chosen, or that was installed, is not the user's to change. */
export const isReadOnlyLesson = ({ folder, chosenBy }: LessonLocation): boolean =>
  chosenBy !== undefined || isInstalled(folder)

export const prefixProblemPaths = (folder: string, problems: readonly SourceProblem[]): SourceProblem[] =>
  problems.map((problem) => ({ ...problem, file: path.join(folder, problem.file) }))

/** Each lesson repeats the problems of course.yaml and of its part's module.yaml. */
export const dedupeProblems = (problems: readonly SourceProblem[]): SourceProblem[] => [
  ...new Map(problems.map((one) => [JSON.stringify({ ...one, file: path.resolve(one.file) }), one])).values(),
]

/**
 * Reads a course, and refuses one whose course.yaml does not say which lessons it has. Other mistakes in that file are
 * among the problems of each lesson.
 */
export function openCourse(courseDir: string, which: 'fatal' | 'problems' = 'fatal'): Course {
  const course = readCourse(courseDir)
  warnOfMisplaced(course)
  if (course[which].length > 0 && (course.isListed || course.lessons.length === 0))
    throw new UsageError('course.yaml cannot be used:', prefixProblemPaths(course.folder, course[which]))
  return course
}

export function warnOfMisplaced({ folder }: Course): void {
  // Commands also take the folder of a part.
  if (path.basename(path.resolve(folder)) !== 'lessons') return
  for (const lesson of misplacedLessons(folder))
    warnOnce(
      escapeControlChars(
        `warning: the lesson in ${lesson} is left out. Move it to ${path.join(folder, 'PART', 'LESSON')}.`,
      ),
    )
}

export const toLessonLocation = (course: Course, { folder, isBuiltIn }: CourseLesson): LessonLocation =>
  isBuiltIn ? { folder, chosenBy: course.folder } : { folder }

/**
 * [D8] Finds a lesson by its folder, or by its name in the course at `courseDir`. Returns null if `given` is something
 * else, such as a project.
 */
export function findLesson(given: string, courseDir = '.'): LessonLocation | null {
  if (isFile(path.join(given, 'lesson.md'))) return placeOfFolder(given, courseDir)
  if (fs.existsSync(given)) return null
  const { course, name } = splitName(given, courseDir)
  const found = theOnly(name, course.available.lessons, course.lessons)
  if (found === null) return null
  const chosen = course.lessons.find((one) => fullName(one) === fullName(found))
  if (chosen) return toLessonLocation(course, chosen)
  return { folder: path.join(found.isBuiltIn ? BUILT_IN_LESSONS : course.folder, found.id) }
}

/** Whether an argument that may also be a project is meant as a lesson, even a misspelt one. */
export const isLessonName = (given: string): boolean =>
  findLesson(given) !== null || (hasPrefix(given) && !fs.existsSync(given))

/** Finds the lessons of a part, by its name in the course at `courseDir`. Returns none if there is no such part. */
export function findPart(given: string, courseDir = '.'): LessonLocation[] {
  const { course, name } = splitName(given, courseDir)
  const { own, builtIn } = course.available.parts
  const made = course.parts.filter(({ id, isBuiltIn }) => !isBuiltIn && !own.includes(id)).map(({ id }) => id)
  const found = theOnly(name, { own: [...own, ...made], builtIn }, course.parts)
  if (found === null) return []
  const chosen = course.lessons.filter(({ part }) => part.id === found.id).map((one) => toLessonLocation(course, one))
  if (chosen.length > 0) return chosen
  const { lessons } = course.available
  return (found.isBuiltIn ? lessons.builtIn : lessons.own)
    .filter((id) => id.startsWith(`${found.id}/`))
    .map((id) => ({ folder: path.join(found.isBuiltIn ? BUILT_IN_LESSONS : course.folder, id) }))
}

/** Returns the built-in parts with these names. `faultline` stands for all of them. */
export function builtInParts(names: readonly string[]): CataloguePart[] {
  const all = buildCatalogue(readCourse(BUILT_IN_LESSONS))
  const library = { own: [], builtIn: all.map(({ id }) => id) }
  const parts = names.flatMap((name) => {
    if (name === 'faultline' || name === BUILT_IN_PREFIX) return all
    const [found] = resolveLessonName(name, library)
    if (found) return all.filter(({ id }) => id === found.id)
    const part = all.find(
      ({ lessons }) => resolveLessonName(name, { own: [], builtIn: lessons.map(({ id }) => id) }).length > 0,
    )
    if (part)
      throw new UsageError(
        `${name} is a lesson. Pass its part, ${BUILT_IN_PREFIX}${shortName(part.id)}; a course chooses individual lessons in its course.yaml.`,
      )
    const near = suggestLessonName(name, library)
    const help = near
      ? `Did you mean ${near}?`
      : `The parts: ${formatCodeList(all.map(({ id }) => BUILT_IN_PREFIX + shortName(id)))}.`
    throw new UsageError(`there is no built-in part ${name}. ${help}`)
  })
  return [...new Set(parts)]
}

/** Returns "Did you mean ...? " for a name that no lesson has, or ''. */
export function didYouMean(given: string, courseDir = '.'): string {
  if (fs.existsSync(given)) return ''
  const { course, name } = splitName(given, courseDir)
  const { own, builtIn } = course.available.lessons
  const near = suggestLessonName(name, { own, builtIn: course.isListed || hasPrefix(name) ? builtIn : [] })
  return near === null || near === name ? '' : `Did you mean ${near}? `
}

/** Loads the lesson that an argument names, with all its problems. */
export function loadNamed(given: string, courseDir = '.'): Promise<LessonOnDisk> {
  const place = findLesson(given, courseDir)
  if (place !== null) return loadLesson(place.folder, place.chosenBy)
  const why = fs.existsSync(given) ? ': there is no lesson.md in it' : ''
  throw new UsageError(
    `${given} is not a lesson${why}. ${didYouMean(given, courseDir)}Pass a folder ` +
      'lessons/NN-part/NN-lesson/, or a name that `npx faultline lessons` lists.',
  )
}

/** Loads the lesson that an argument names, to run it. Mistakes in its text do not matter for that. */
export async function runnableLesson(given: string): Promise<LessonOnDisk> {
  const loaded = await loadNamed(given)
  if (loaded.fatal.length === 0) return loaded
  throw new UsageError(`the lesson ${given} is broken:`, prefixProblemPaths(loaded.folder, loaded.fatal))
}

/** The outside world of the lesson that an argument names. A folder with only a world.ts will do. */
export const loadLessonWorld = async (given: string): Promise<OutsideWorld | undefined> =>
  (await loadWorld(findLesson(given)?.folder ?? given)) ?? undefined

/** The folder of a built-in lesson stands for that lesson in the user's course, if the course has it. */
function placeOfFolder(folder: string, courseDir: string): LessonLocation {
  const real = fs.realpathSync(folder)
  if (!real.startsWith(BUILT_IN_LESSONS + path.sep) && !isUnpackedEdition(folder)) return { folder }
  const course = courseAt(courseDir)
  const chosen = course.lessons.find((one) => one.isBuiltIn && real.endsWith(path.sep + path.normalize(one.id)))
  return chosen ? toLessonLocation(course, chosen) : { folder }
}

/** A name may begin with its course, as the lesson's path would: my-course/lessons/04-resilience/01-timeouts. */
function splitName(given: string, courseDir: string): { course: Course; name: string } {
  const [, lessons, name] = /^(.*[\\/]lessons)[\\/](.+)$/.exec(given) ?? []
  return lessons !== undefined && isFolder(lessons)
    ? { course: openCourse(lessons), name: name! }
    : { course: courseAt(courseDir), name: given }
}

/** Outside a course, only built-in lessons have names. */
export function courseAt(dir: string): Course {
  if (isFolder(path.join(dir, 'lessons')) || isFile(path.join(dir, 'course.yaml'))) return openCourse(dir)
  const course = readCourse(BUILT_IN_LESSONS)
  const { parts, lessons } = course.available
  return {
    ...course,
    lessons: [],
    available: { parts: { ...parts, own: [] }, lessons: { own: [], builtIn: lessons.own } },
  }
}

/** A built-in name needs its prefix, unless the course has chosen what it names. */
function theOnly(name: string, { own, builtIn }: Library, chosen: readonly ResolvedName[]): ResolvedName | null {
  const inCourse = chosen.filter(({ isBuiltIn }) => isBuiltIn).map(({ id }) => id)
  const found = resolveLessonName(name, { own, builtIn: hasPrefix(name) ? builtIn : inCourse })
  if (found.length > 1)
    throw new UsageError(`${name} is ambiguous. Write one of ${formatCodeList(found.map(fullName))}.`)
  return found[0] ?? null
}
