import type { LessonResults } from '../../authoring/served-lesson.ts'
import { formatProblem } from '../../contract/usage-error.ts'
import { plural } from '../../lib/plural.ts'
import { escapeControlChars, indent } from '../../lib/terminal-text.ts'
import { prefixProblemPaths } from '../../node/find-lessons.ts'
import { dim, mark, printLine } from '../output/print.ts'

/** Prints what is wrong with the lesson in `folder`, or one line if nothing is. */
export function printResults(folder: string, { problems, broken, variants, ran }: LessonResults): void {
  const wrong = [
    ...prefixProblemPaths(folder, problems).map(formatProblem),
    ...broken,
    ...variants.flatMap(({ kind, name, problems: own }) =>
      own.map((problem) => `${name === kind ? kind : `${kind} ${name}`}: ${problem}`),
    ),
  ]
  for (const text of wrong) printLine(`${mark(false)} ${indent(escapeControlChars(text), '  ').trimStart()}`)
  if (wrong.length === 0) printLine(`${mark(true)} Everything as expected ${dim(`(${plural(ran, 'check')} run)`)}`)
}
