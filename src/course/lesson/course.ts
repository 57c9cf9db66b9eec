import { basename, dirname, join, relative, resolve } from 'node:path'
import type { SourceProblem } from '../../contract/lab.ts'
import { BUILT_IN } from './built-in.ts'
import { listSubfolders, isFile, isFolder, readTextFile } from './lesson-folders.ts'
import { resolveCorePath, type CorePath } from './core-path.ts'
import { lessonsOfPart, listedOrder, partsOfCourse } from './lesson-order.ts'
import { createNameReader } from './name-reader.ts'
import { resolveOutline, type AvailableContent, type OutlineLesson, type OutlinePart } from './outline.ts'
import { courseSchema, type CourseSettings } from './schema.ts'
import { resolveShortCourse, type ShortCourse } from './short-course.ts'
import { resolveSkills, type CourseSkills } from './skills.ts'
import { readYaml } from './yaml.ts'
import { builtInEditions, folderInEdition } from './edition-folders.ts'
import { recordedEditions, type EditionLookup } from './recorded-editions.ts'

/** Finds out what a course consists of, without reading its lessons. */
export const BUILT_IN_LESSONS = join(BUILT_IN, 'lessons')

export interface Course extends CorePath {
  /** The course's lessons/. */
  folder: string
  settings: CourseSettings
  /** Whether course.yaml lists the parts. If not, the folders do. */
  isListed: boolean
  /** In the order of the course. */
  lessons: CourseLesson[]
  parts: OutlinePart[]
  shortCourse: ShortCourse
  /** [D31] The ids of the lessons on the on-call path. */
  onCall: ReadonlySet<string>
  skills: CourseSkills
  available: AvailableContent
  editionOf: EditionLookup
  /** Finds a key in course.yaml. */
  lineOf(this: void, ...path: (string | number)[]): number
  /** Everything that is wrong in course.yaml. Their paths are relative to `folder`. */
  problems: SourceProblem[]
  /** Those of the problems that also prevent grading. */
  fatal: SourceProblem[]
}

export interface CourseLesson extends OutlineLesson {
  folder: string
  order: number
  part: CoursePart
}

export interface CoursePart {
  id: string
  order: number
  /** The path of its module.yaml; null if course.yaml says all there is to say. */
  module: string | null
  /** What course.yaml puts in place of the module's title and opening. */
  title?: string | undefined
  opening?: { text: string; line: number } | undefined
}

/** Returns a course's lessons/, given that folder, the one that holds it, or the folder of one lesson. */
export function lessonsFolder(courseDir: string): string {
  if (isFile(join(courseDir, 'lesson.md'))) return join(courseDir, '..', '..')
  return isFolder(join(courseDir, 'lessons')) ? join(courseDir, 'lessons') : courseDir
}

/** [D8] `courseDir`: as for lessonsFolder. Throws if there is no such folder. */
export function readCourse(courseDir: string): Course {
  const folder = lessonsFolder(courseDir)
  const file = join(folder, 'course.yaml')
  const text = readTextFile(file) ?? ''
  const fatal: SourceProblem[] = []
  const { data, lineOf } = readYaml(text, courseSchema, 'course.yaml', fatal)
  const settings = data ?? {}
  const own = contentsOf(folder)
  // The grader in an autograder comes without lessons.
  const builtIn = isFolder(BUILT_IN_LESSONS) ? contentsOf(BUILT_IN_LESSONS) : { parts: [], lessons: [] }
  const editionOf = recordedEditions(settings, builtIn.lessons, lineOf, fatal)
  let inEdition: string[] | undefined
  const available = {
    parts: { own: own.parts, builtIn: builtIn.parts },
    lessons: {
      own: own.lessons,
      // This reads the archives of all built-in lessons, which a course may have no use for.
      get builtIn(): string[] {
        return (inEdition ??= builtIn.lessons.filter((id) => builtInEditions().has(editionOf(id), id)))
      },
    },
  }
  const isListed = data ? data.parts !== undefined : /^["']?parts["']?\s*:/m.test(text)
  const course = { folder, settings, isListed, available, editionOf, lineOf }
  const misnamed: SourceProblem[] = []
  const pathsOf = (lessons: CourseLesson[]) => {
    const reader = createNameReader(lessons, lineOf, misnamed)
    return {
      ...resolveCorePath(settings, reader),
      shortCourse: resolveShortCourse(settings, reader),
      onCall: reader.setOf(settings.onCall ?? [], 'onCall'),
      skills: resolveSkills(settings, reader),
    }
  }
  if (settings.parts === undefined) {
    if (settings.drafts) fatal.push({ ...DRAFTS_ALONE, line: lineOf('drafts') })
    const lessons = [...Map.groupBy(own.lessons, (id) => dirname(id))].flatMap(([part, ids]) => {
      const placeOf = placesByFolder(course, join(folder, part))
      return ids.map((id) => placeOf(join(folder, id)))
    })
    return { ...course, lessons, ...pathsOf(lessons), parts: [], problems: [...fatal, ...misnamed], fatal }
  }
  const { parts, problems, omissions } = resolveOutline(settings, available, lineOf)
  const lessons = parts
    .filter((part) => part.lessons.length > 0)
    .flatMap(({ id, isBuiltIn, entry, title, opening, lessons: its }, i) => {
      const module = moduleOf(folder, id, isBuiltIn) ?? (title === undefined ? join(folder, id, 'module.yaml') : null)
      const line = lineOf('parts', entry, 'opening') + 1
      const part = {
        id,
        order: i + 1,
        module,
        title,
        opening: opening === undefined ? undefined : { text: opening, line },
      }
      return its.map((one, at) => ({
        ...one,
        folder: one.isBuiltIn ? builtInFolder(course, one.id) : join(folder, one.id),
        order: at + 1,
        part,
      }))
    })
  return {
    ...course,
    lessons,
    ...pathsOf(lessons),
    parts,
    problems: [...fatal, ...problems, ...omissions, ...misnamed],
    fatal: [...fatal, ...problems],
  }
}

const DRAFTS_ALONE = {
  file: 'course.yaml',
  key: '',
  message: '`drafts` needs `parts`',
  help: 'List the parts of the course too, such as `parts: [01-basics]`.',
}

/** The lesson in a folder, with its place in the course. One that the course leaves out gets that of its folder. */
export const findLessonByFolder = (course: Course, folder: string): CourseLesson =>
  course.lessons.find((one) => resolve(one.folder) === resolve(folder)) ??
  placesByFolder(course, dirname(resolve(folder)))(folder)

/** Reads the order of the parts, and of one part's lessons. Returns a function that places a lesson of that part. */
function placesByFolder(course: Pick<Course, 'folder' | 'isListed'>, dir: string): (folder: string) => CourseLesson {
  const partFolder = resolve(dir)
  const id = basename(partFolder)
  const module = course.isListed ? moduleOf(course.folder, id, true) : join(partFolder, 'module.yaml')
  // A part that has moved takes the number of the folder whose place it has.
  const root = dirname(partFolder)
  const part = { id, order: orderOf(listSubfolders(root)[partsOfCourse(root).indexOf(id)] ?? id), module }
  const listed = listedOrder(partFolder) && lessonsOfPart(partFolder)
  return (folder) => {
    const name = basename(resolve(folder))
    const order = listed ? listed.indexOf(name) + 1 : orderOf(name)
    return { id: `${id}/${name}`, isBuiltIn: false, folder, order, part }
  }
}

/** The number of a folder, by which it is sorted: 04-resilience -> 4. */
const orderOf = (folder: string): number => Number(/^\d+/.exec(folder)?.[0] ?? 0)

/**
 * The folder of a built-in lesson in the course's edition. It is named from the working directory if it lies within
 * that, as in node_modules/faultline.
 */
export function builtInFolder({ editionOf }: Pick<Course, 'editionOf'>, id: string): string {
  const folder = folderInEdition(editionOf(id), id)
  const near = relative('.', folder)
  return near.startsWith('..') ? folder : near
}

/** The course's own module.yaml replaces that of a built-in part. */
const moduleOf = (course: string, part: string, isBuiltIn: boolean): string | null =>
  [course, ...(isBuiltIn ? [BUILT_IN_LESSONS] : [])].map((root) => join(root, part, 'module.yaml')).find(isFile) ?? null

/** The ids of the parts and lessons that have a folder in `folder`. */
function contentsOf(folder: string): { parts: string[]; lessons: string[] } {
  const folders = partsOfCourse(folder)
  const lessons = folders.flatMap((part) => lessonsOfPart(join(folder, part)).map((name) => `${part}/${name}`))
  const isPart = (name: string): boolean =>
    lessons.some((id) => id.startsWith(`${name}/`)) || isFile(join(folder, name, 'module.yaml'))
  return { parts: folders.filter(isPart), lessons }
}
