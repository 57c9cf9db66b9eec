import type { GradingJob } from './grade-in-parallel.ts'
import { gradeKey, type Grade } from './grader.ts'
import type { Class } from './read-class.ts'
import { hasWithheldChecks, needsProof, NOT_FOR_SITTINGS, gradeToProof, buildSolvedFiles } from './withheld-proof.ts'

/** [GR8] The solutions to grade along with a class: one for each variant that learners have, if anything is withheld. */
export function listSolutionJobs({ attempts, rules: { lessons, randomRuns } }: Class): GradingJob[] {
  return [...lessons.keys()].flatMap((lesson) => {
    const used = new Set(attempts.filter((one) => one.lesson === lesson).map(({ graded }) => graded))
    return (used.size > 0 ? [...used] : [lessons.get(lesson)!]).filter(needsProof).map((graded) => {
      const files = buildSolvedFiles(graded)
      const key = gradeKey(graded, files, '', randomRuns)
      return { learner: { name: 'the solution' }, lesson, graded, files, problem: '', key }
    })
  })
}

/** What is wrong with the withheld checks of a class. */
export function listWithheldWarnings(
  { rules: { lessons } }: Class,
  solutions: readonly GradingJob[],
  grades: ReadonlyMap<string, Grade>,
): string[] {
  const failures = solutions.flatMap(({ lesson, key }) =>
    gradeToProof(grades.get(key)!).failures.map((failure) => `${lesson}: ${failure}`),
  )
  const unused = [...lessons.keys()]
    .filter((id) => lessons.get(id)!.lesson.sitting && hasWithheldChecks(lessons.get(id)!))
    .map((id) => `${id}: ${NOT_FOR_SITTINGS}`)
  return [...new Set(failures), ...unused]
}
