import { getFileText, type Files } from '../../contract/files.ts'
import type { SourceProblem } from '../../contract/lab.ts'
import type { LessonStep } from '../../contract/lesson-steps.ts'
import { formatCodeList, findClosestName } from '../../lab/problems.ts'
import { applyHunks, PatchError } from '../diff/apply-diff.ts'
import { lineOfHunk, readDiff } from '../diff/parse-diff.ts'

export const stepDiffPath = (id: string): string => `steps/${id}.diff`

/** Some file systems store й as two characters. */
const findStepDiff = ({ id, formerId = id }: LessonStep, paths: string[]): string | undefined =>
  paths.find((path) => path.normalize() === stepDiffPath(id)) ?? paths.find((path) => path === stepDiffPath(formerId))

/** [D40] Returns the steps with the changes that the diffs in steps/ make, one after another, to the `starter`. */
export function withStepDiffs(
  steps: readonly LessonStep[],
  files: Files,
  starter: Files,
  problems: SourceProblem[],
): LessonStep[] {
  const known = steps.map(({ id }) => stepDiffPath(id))
  const diffs = Object.keys(files).filter((path) => path.startsWith('steps/'))
  const found = steps.map((step) => findStepDiff(step, diffs))
  for (const file of diffs.filter((path) => !found.includes(path))) {
    const near = findClosestName(file, known)
    const help = `${near ? `Did you mean ${near}? ` : ''}The exercises with a \`when:\` line have these names: ${formatCodeList(known)}.`
    problems.push({ file, line: 1, key: '', message: 'this file does not match any exercise', help })
  }
  const problemsBefore = problems.length
  let project = starter
  return steps.map((step, i) => {
    const file = found[i] ?? stepDiffPath(step.id)
    const diff = getFileText(files, file)
    // Each diff builds on the ones before it, so only the first mistake is worth reporting.
    if (diff === undefined || problems.length > problemsBefore) return step
    const change = readDiff(diff, file, problems)
    try {
      project = applyHunks(project, change)
      return { ...step, change }
    } catch (error) {
      if (!(error instanceof PatchError)) throw error
      problems.push({
        file,
        line: lineOfHunk(diff, change, error.hunk),
        key: '',
        message: `this diff does not apply after the earlier steps: ${error.message}`,
        help: 'The lines that begin with a space or - must occur exactly once. Update them, or add more of them.',
      })
      return step
    }
  })
}
