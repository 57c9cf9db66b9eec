import path from 'node:path'
import { RANDOM_RUNS } from '../../contract/grade.ts'
import { overlay } from '../../course/lesson/overlay.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { indent, escapeControlChars } from '../../lib/terminal-text.ts'
import type { Contents } from './contents.ts'
import { withTemporaryFolder, writeFiles } from './folders.ts'
import { gradeOne } from './grade-one.ts'
import { listGradeFailures, type Grade } from './outcome.ts'

/** [AG2] Grades the lesson's solution with the autograder's own files. Throws unless it gets full marks. */
export function verifySolutionPasses({ files, manifest, loaded: { lesson } }: Contents): Promise<Grade> {
  return withTemporaryFolder(async (temp) => {
    const [autograder, solution] = [path.join(temp, 'autograder'), path.join(temp, 'solution')]
    writeFiles(autograder, files)
    writeFiles(solution, overlay(lesson.start, lesson.solution))
    const outcome = await gradeOne(autograder, { ...manifest, randomRuns: RANDOM_RUNS }, solution)
    const faults = outcome.kind === 'graded' ? listGradeFailures(outcome.grade) : [outcome.problem]
    if (outcome.kind === 'graded' && faults.length === 0) return outcome.grade
    throw new UsageError(
      "the lesson's solution would not get full marks, so no autograder was built:\n" +
        `${indent(escapeControlChars(faults.join('\n')), '  ')}\nFix the solution or the checks.`,
    )
  })
}
