import path from 'node:path'
import type { Files } from '../../contract/files.ts'
import type { LoadedLesson } from '../../contract/lesson.ts'
import { readCourse } from '../../course/lesson/course.ts'
import { loadLesson } from '../../course/lesson/load.ts'
import { UsageError } from '../../contract/usage-error.ts'
import type { LessonLocation } from '../../node/find-lessons.ts'
import { loadGradedLessons } from '../../grading/course.ts'
import { isOfficialExam } from '../../grading/exam-rules.ts'
import { NOTHING_WITHHELD, readWithheld } from '../../grading/grading-yaml.ts'
import { courseCopy } from './course-copy.ts'
import { inFolder } from './folders.ts'
import { COURSE, WITHHELD, type Manifest } from './manifest.ts'
import { TRAITS, type Platform } from './platforms.ts'
import { fetchPackages } from './python-packages.ts'
import { refuseUnappliedRules } from './refuse-rules.ts'
import { timeLimit } from './time-limit.ts'
import { withheldChecks } from './withheld.ts'

export interface Contents {
  loaded: LoadedLesson
  manifest: Manifest
  /** The course, and what is withheld. */
  files: Files
  minutes: number
  packageLists: string[]
}

/** Collects what an autograder has to know about a lesson. */
export async function collectAutograderContents(
  { folder, chosenBy }: LessonLocation,
  platform: Platform,
  withheldDir?: string,
): Promise<Contents> {
  const loaded = await loadLesson(folder, chosenBy)
  const { id, title, seeds, sitting } = loaded.lesson
  const { name, exposure } = TRAITS[platform]
  if (sitting && exposure !== null) {
    throw new UsageError(
      `${id} is a drill or an exam, and grading it requires its tasks and their solutions. On ${name} ` +
        `learners could read them, because ${exposure}. Use --autograder gradescope, or faultline grade.`,
    )
  }
  const course = chosenBy ?? path.resolve(folder, '..', '..')
  const lessons = await loadGradedLessons(course, folder)
  // The folder may hold checks for the course's other lessons as well.
  const withheld =
    withheldDir === undefined
      ? NOTHING_WITHHELD
      : await readWithheld(withheldDir, [
          id,
          ...readCourse(course)
            .lessons.map((one) => one.id)
            .filter((other) => other !== id),
        ])
  if (withheldDir !== undefined) await refuseUnappliedRules(withheldDir, loaded.lesson)
  const { scheme, seeds: sittingSeeds, editions } = withheld.policy(id)
  const { randomRuns, minutes } = timeLimit((await lessons.with(withheld)).get(id)!, platform)
  const manifest: Manifest = {
    format: 'faultline-autograder',
    version: 1,
    platform,
    lesson: id,
    title,
    randomRuns,
    scale: 1,
    packages: await fetchPackages(loaded.lesson),
    withheldSeeds: withheld.seeds.filter((seed) => !sitting && !seeds.includes(seed)),
    sittingSeeds,
    editions,
    release: scheme.release ?? (isOfficialExam(loaded.lesson) ? 'on-request' : undefined),
  }
  const { files: copy, packageLists } = await courseCopy(folder, loaded, exposure !== null)
  const files = {
    ...inFolder(COURSE, copy),
    ...(withheldDir !== undefined && inFolder(WITHHELD, await withheldChecks(withheldDir, id))),
  }
  return { loaded, manifest, files, minutes, packageLists }
}
