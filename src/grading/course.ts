import path from 'node:path'
import type { SourceProblem } from '../contract/lab.ts'
import type { Lesson, LoadedLesson } from '../contract/lesson.ts'
import { selectTextFiles, type Files } from '../contract/files.ts'
import { PACKAGE_LOCK } from '../contract/packages.ts'
import { lessonsFolder, readCourse } from '../course/lesson/course.ts'
import { substituteDrawnValues } from '../course/lesson/draw-variants.ts'
import { readTextFile } from '../course/lesson/lesson-folders.ts'
import {
  loadBareLessons,
  loadLesson,
  loadLessons,
  loadWorld,
  readFiles,
  type LessonOnDisk,
} from '../course/lesson/load.ts'
import { UsageError } from '../contract/usage-error.ts'
import { loadNamed, openCourse, prefixProblemPaths, dedupeProblems } from '../node/find-lessons.ts'
import { escapeControlChars } from '../lib/terminal-text.ts'
import { formatFolderProblem } from '../node/errors.ts'
import { withPackages } from '../node/packages/provide-packages.ts'
import { warnOnce } from '../node/warnings.ts'
import { readLock } from '../node/python-sources.ts'
import { faultlineVersion } from '../node/versions.ts'
import { digest, type GradedLesson } from './grader.ts'
import type { Withheld } from './grading-yaml.ts'

export interface GradedLessons {
  /** The title in course.yaml; '' if there is none. */
  title: string
  /** The course's lessons/. */
  folder: string
  /** [D9] Mistakes in the course that do not affect grading, such as a dead link. */
  harmless: SourceProblem[]
  ids: string[]
  with(withheld: Withheld): Promise<Map<string, GradedLesson>>
}

/** What it takes to tell which lesson a submission is for. */
interface CourseOutline {
  title: string
  folder: string
  lessons: Lesson[]
  /** Loads the rest of these lessons. */
  load(ids: readonly string[]): Promise<GradedLessons>
}

const USAGE = '--course COURSE'

/** Like `loadGradedLessons` in two stages. Most of a course's loading time goes on lessons that nobody has submitted. */
export async function loadCourseOutline(course: string, only: string | undefined): Promise<CourseOutline> {
  const loaded = only === undefined ? await loadBareCourse(openCourse(course).folder) : [await loadNamed(only, course)]
  refuseUnusable(loaded, course, USAGE)
  const loadWhole = async (one: LessonOnDisk): Promise<LessonOnDisk> =>
    only === undefined ? loadLesson(one.folder, one.chosenBy) : one
  const place = describeCourse(loaded)
  return {
    ...place,
    lessons: loaded.map(({ lesson }) => lesson),
    async load(ids) {
      const whole = await Promise.all(loaded.filter(({ lesson }) => ids.includes(lesson.id)).map(loadWhole))
      refuseBroken(whole)
      return { ...place, ...(await prepareLessons(whole)) }
    },
  }
}

export function loadBareCourse(folder: string): Promise<LessonOnDisk[]> {
  const course = readCourse(folder)
  return loadBareLessons(course, course.lessons)
}

/**
 * Loads the lessons to grade: all of a course, or one. Checks the withheld parts against the lessons' names, then adds
 * them. `usage`: how the command is given a course.
 */
export async function loadGradedLessons(
  course: string,
  only: string | undefined,
  usage = USAGE,
  loadAll = loadLessons,
): Promise<GradedLessons> {
  const loaded = only === undefined ? await loadAll(openCourse(course).folder) : [await loadNamed(only, course)]
  refuseUnusable(loaded, course, usage)
  return { ...describeCourse(loaded), ...(await prepareLessons(loaded)) }
}

function refuseUnusable(loaded: LessonOnDisk[], course: string, usage: string): void {
  if (loaded.length === 0)
    throw new UsageError(`${course} contains no lessons. Pass the folder that contains lessons/: ${usage}.`)
  refuseBroken(loaded)
}

function refuseBroken(loaded: LessonOnDisk[]): void {
  for (const { lesson, folder, fatal } of loaded)
    if (fatal.length > 0) throw new UsageError(`the lesson ${lesson.id} is broken:`, prefixProblemPaths(folder, fatal))
}

const describeCourse = ([first]: LessonOnDisk[]): Pick<GradedLessons, 'title' | 'folder'> => ({
  title: first!.lesson.course ?? '',
  folder: first!.chosenBy ?? lessonsFolder(first!.folder),
})

async function prepareLessons(loaded: LessonOnDisk[]): Promise<Omit<GradedLessons, 'title' | 'folder'>> {
  const folderOf = (id: string): string => loaded.find(({ lesson }) => lesson.id === id)!.folder
  const grader = [await faultlineVersion(), await readLock()]
  const graded = async (loaded: LoadedLesson, withheld: Withheld): Promise<[string, GradedLesson]> => {
    const { variants } = loaded
    if (!variants) return [loaded.lesson.id, await gradedOne(loaded, withheld)]
    const all = await Promise.all(variants.map((one) => gradedOne(one, withheld)))
    // The solution of another variant is no sign of copying either.
    const given = variants.map(({ lesson }) => lesson.solution)
    return [loaded.lesson.id, { ...all[0]!, mistakes: [...all[0]!.mistakes, ...given], variants: all }]
  }
  const gradedOne = async (
    { lesson, mutants, drawn, current, earlier = [] }: LoadedLesson,
    withheld: Withheld,
  ): Promise<GradedLesson> => {
    const more = withheld.checks(lesson.id)
    const checks = { ...lesson.checks, ...(drawn ? selectTextFiles(substituteDrawnValues(more, drawn)) : more) }
    const seeds = [...new Set([...lesson.seeds, ...withheld.seeds])]
    const world = await loadWorld(folderOf(lesson.id))
    const { id, edition, solution, guards, sitting } = lesson
    const scripts = world && (await scriptsIn(folderOf(id)))
    const lock = readTextFile(path.join(folderOf(id), PACKAGE_LOCK))
    return {
      // The learner's Check has used the locked versions, so a grade must not depend on newer ones.
      ...(lock !== null && { withPackages: (files, lab) => withPackages({ text: lock }, files, lab) }),
      lesson: { ...lesson, checks },
      seeds,
      world,
      current,
      earlier,
      mistakes: mutants.map(({ overlay }) => overlay),
      // A sitting is graded under its own edition, and other work under the current one.
      digest: digest([grader, id, edition, solution, checks, seeds, guards, scripts, lock, sitting && earlier]),
    }
  }
  return {
    harmless: dedupeProblems(loaded.flatMap(({ folder, problems }) => prefixProblemPaths(folder, problems))),
    ids: loaded.map(({ lesson }) => lesson.id),
    with: async (withheld) => new Map(await Promise.all(loaded.map((one) => graded(one, withheld)))),
  }
}

export function warnOfCourseProblems({ harmless }: GradedLessons): void {
  for (const problem of harmless)
    warnOnce(escapeControlChars(`warning (grading continues): ${formatFolderProblem(problem)}`))
}

/** A lesson's world.ts, and the files that it may import. */
async function scriptsIn(folder: string): Promise<Files> {
  const files = Object.entries(await readFiles(folder, []))
  return Object.fromEntries(files.filter(([file]) => /\.(m?[jt]s|json)$/.test(file)))
}
