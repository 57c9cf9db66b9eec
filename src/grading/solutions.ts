import type { GradingJob } from './grade-in-parallel.ts'
import { gradeKey } from './grader.ts'
import type { Class } from './read-class.ts'
import { hasWithheldChecks, needsProof, NOT_FOR_SITTINGS, buildSolvedFiles } from './withheld-proof.ts'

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

export const listUnusedWithheldChecks = ({ rules: { lessons } }: Class): string[] =>
  [...lessons]
    .filter(([, graded]) => graded.lesson.sitting && hasWithheldChecks(graded))
    .map(([id]) => `${id}: ${NOT_FOR_SITTINGS}`)
