import { plural } from '../lib/plural.ts'
import { indent, escapeControlChars } from '../lib/terminal-text.ts'
import { formatTruncatedList } from './intake/unused-inputs.ts'
import { getLessonTitle } from './report/report.ts'
import type { Results, UngradedSubmission } from './results.ts'

const MAX_LINES_PER_CAUSE = 10

/** [GR1] What the terminal says besides the result: first what is good to know, and last what needs a decision. */
export function formatGradingSummary(results: Results): string {
  const { unused, missing, notes, ungraded, problems, similar } = results
  // A stray folder may hold thousands of files. The report and results.json name each of them.
  const alike = [...Map.groupBy(unused, ({ place, why }) => `${place.replace(/[^\\/]*$/, '')} ${why}`).values()]
  const sections: [heading: string, lines: string[]][] = [
    [
      `Not used (${plural(unused.length, 'file')}):`,
      alike.map(
        (same) =>
          `${formatTruncatedList(
            same.map(({ place }, i) => (i === 0 ? place : place.split(/[\\/]/).at(-1)!)),
            20,
          )}: ${same[0]!.why}.`,
      ),
    ],
    [
      'Nothing submitted:',
      [...Map.groupBy(missing, ({ lesson }) => lesson)].map(
        ([lesson, own]) =>
          `${getLessonTitle(results, lesson)}: ${formatTruncatedList(
            own.map(({ learner }) => learner),
            20,
          )}`,
      ),
    ],
    [
      'Similar submissions, side by side in the report:',
      [...Map.groupBy(similar, ({ lesson }) => lesson)].map(
        ([lesson, pairs]) =>
          `${getLessonTitle(results, lesson)}: ${formatTruncatedList(
            pairs.map(({ learners, share }) => `${learners.join(' and ')} (${share}%)`),
            10,
          )}`,
      ),
    ],
    ['Notes:', notes],
    [
      'Needs your attention:',
      [
        ...problems,
        ...[...Map.groupBy(ungraded, ({ lesson, problem }) => `${lesson} ${problem}`).values()].flatMap(
          describeUngraded,
        ),
      ],
    ],
  ]
  return sections
    .filter(([, lines]) => lines.length > 0)
    .map(([heading, lines]) => `${heading}\n${indent(escapeControlChars(lines.join('\n')), '  ')}\n`)
    .join('')
}

/** One cause may hold up a whole class. The report names each of its submissions. */
function describeUngraded(same: readonly UngradedSubmission[]): string[] {
  if (same.length > MAX_LINES_PER_CAUSE) {
    const learners = formatTruncatedList([...new Set(same.map(({ learner }) => learner))], 10)
    return [`${same.length} submissions are not graded: ${same[0]!.problem} (${learners})`]
  }
  return same.map(
    ({ learner, place, problem }) =>
      `${place} is not graded: ${problem}${place.includes(learner) ? '' : ` (${learner})`}`,
  )
}
