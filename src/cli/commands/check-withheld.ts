import path from 'node:path'
import type { Cache } from '../../authoring/cache-port.ts'
import { formatCheckTally } from '../../authoring/judge-variant.ts'
import type { VariantReport } from '../../authoring/variant-report.ts'
import { RANDOM_RUNS } from '../../contract/grade.ts'
import { findLessonByFolder, readCourse } from '../../course/lesson/course.ts'
import { loadGradedLessons } from '../../grading/course.ts'
import { Grader, type Grade, type GradedLesson } from '../../grading/grader.ts'
import { readWithheld, type Withheld } from '../../grading/grading-yaml.ts'
import { summariseGradedChecks } from '../../grading/results.ts'
import {
  hasWithheldChecks,
  needsProof,
  NOT_FOR_SITTINGS,
  gradeToProof,
  buildSolvedFiles,
} from '../../grading/withheld-proof.ts'
import type { LessonLocation } from '../../node/find-lessons.ts'

/** As `faultline grade` allows by default. */
const SECONDS = 300

/** Reads the folder of `check --withheld`, which may also be about the course's other lessons. */
export function readWithheldOption(dir: string, places: readonly LessonLocation[]): Promise<Withheld> {
  const ids = places.flatMap(({ folder, chosenBy }) => {
    const course = readCourse(chosenBy ?? folder)
    return [findLessonByFolder(course, folder), ...course.lessons].map(({ id }) => id)
  })
  return readWithheld(dir, [...new Set(ids)])
}

/** [GR8] Grades the solution of each of a lesson's variants as `faultline grade` would, and reports on each. */
export async function checkWithheld(
  { folder, chosenBy }: LessonLocation,
  withheld: Withheld,
  cache: Cache,
): Promise<{ reports: VariantReport[]; notes: string[] }> {
  const lessons = await loadGradedLessons(chosenBy ?? path.resolve(folder, '..', '..'), folder)
  const [whole] = [...(await lessons.with(withheld)).values()] as [GradedLesson]
  if (!needsProof(whole))
    return {
      reports: [],
      notes: [hasWithheldChecks(whole) ? NOT_FOR_SITTINGS : 'Nothing is withheld for this lesson.'],
    }
  const [grader, reports] = [new Grader(), [] as VariantReport[]]
  const limits = { seconds: SECONDS, randomRuns: RANDOM_RUNS, ended: new AbortController().signal }
  try {
    for (const [i, graded] of (whole.variants ?? [whole]).entries()) {
      const started = performance.now()
      const found = await cache({ withheld: graded.digest }, graded.world, (world) =>
        grader.grade({ ...graded, world }, buildSolvedFiles(graded), '', limits),
      )
      const name = whole.variants ? `solution of variant ${i + 1}, withheld` : 'solution, withheld'
      const report = reportOf(name, found.value, Math.round(performance.now() - started))
      if (report.ok) found.keep()
      reports.push({ ...report, cached: found.isCached })
    }
  } finally {
    grader.dispose()
  }
  return { reports, notes: [] }
}

function reportOf(name: string, grade: Grade, wallMs: number): VariantReport {
  const { points, pointsMax, problem, checks } = grade
  const [{ failures }, count] = [gradeToProof(grade), summariseGradedChecks(checks).length]
  const [ok, broken] = [failures.length === 0, problem !== '']
  const summary = broken ? 'the checks could not run' : formatCheckTally(failures.length, count, grade)
  const problems = broken ? [problem] : failures
  return { kind: 'solution', name, ok, broken, summary, problems, points, pointsMax, wallMs, results: [] }
}
