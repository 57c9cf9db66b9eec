import { selectTextFiles, type Files } from '../../../contract/files.ts'
import type { SourceProblem } from '../../../contract/lab.ts'
import type { LoadedLesson } from '../../../contract/lesson.ts'
import { WITHHELD, WITHHELD_CHECKS, toWithheldPath } from '../../../contract/withheld.ts'
import { substituteDrawnValues } from '../draw-variants.ts'
import { fileProblem } from './limits.ts'

/** Finds files that would reach learners although they look withheld, and withheld ones that grading would not use. */
export function misplacedWithheld(files: Files, withheld: Files): SourceProblem[] {
  const unused = Object.keys(withheld).filter(
    (file) => !/^checks\/.+\.py$/.test(file) || typeof withheld[file] !== 'string',
  )
  return [
    ...Object.keys(files)
      .filter((file) => file.startsWith(WITHHELD_CHECKS))
      .map((file) => fileProblem(file, 'learners would get this file', `Move it to ${WITHHELD}/.`)),
    ...unused.map((file) =>
      fileProblem(
        file.replace(/^checks\//, `${WITHHELD}/`),
        'only checks can be withheld',
        'Name it test_NAME.py, or remove it.',
      ),
    ),
  ]
}

/** Returns the withheld checks as grading runs them beside those of this variant of the lesson. */
export function prepareWithheldChecks({ drawn }: LoadedLesson, withheld: Files): Record<string, string> {
  const texts = Object.entries(selectTextFiles(drawn ? substituteDrawnValues(withheld, drawn) : withheld))
  return Object.fromEntries(texts.map(([file, text]) => [toWithheldPath(file), text]))
}
