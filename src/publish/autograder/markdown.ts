import { truncateMiddle, type Feedback, type Row } from './feedback.ts'

/** [AG7] Escapes all punctuation, so that no text becomes markup or ends its table cell. */
const inline = (text: string): string => text.replace(/\s+/g, ' ').replace(/[!-/:-@[-`{-~]/g, '\\$&')

/** [AG7] A code block that the text cannot close. GitHub finds no links or mentions in it either. */
function block(text: string): string {
  const fence = '`'.repeat(Math.max(2, ...[...text.matchAll(/`+/g)].map(([run]) => run.length)) + 1)
  // GitHub does not wrap the lines of a code block.
  const wrapped = text.replace(/(?=.{101})(.{40,100}) /g, '$1\n')
  return `${fence}text\n${wrapped}\n${fence}`
}

/** In characters. GitHub accepts 125,000 for the text of a release, which is where Classroom 50 puts the report. */
const MAX_REPORT_LENGTH = 100_000

const [PASSED, FAILED] = ['\u2705 Passed', '\u274c Failed']
const tableRow = ({ name, passed, guard, points, pointsMax }: Row): string =>
  `| ${passed ? PASSED : FAILED} | ${inline(name)} | ${guard ? 'guard' : `${points} of ${pointsMax}`} |`

/** The report for a job summary or a release. */
export function markdownReport(title: string, { points, pointsMax, notes, blocker, rows }: Feedback): string {
  const parts = [`## ${inline(title)}: ${points} of ${pointsMax} points`, ...notes.map(block)]
  if (blocker) parts.push(`### ${inline(blocker.title)}`, block(blocker.text))
  if (rows.length > 0) parts.push(['| Result | Check | Points |', '|---|---|--:|', ...rows.map(tableRow)].join('\n'))
  if (rows.some(({ guard }) => guard))
    parts.push('A guard is a check that the starter passes. Failing it costs points.')
  let report = parts.join('\n\n')
  for (const { name, text } of rows.filter((row) => row.text !== '')) {
    const detail = `\n\n### ${inline(name)}\n\n${block(text)}`
    if (report.length + detail.length > MAX_REPORT_LENGTH)
      return `${report}\n\nThe report is too long to show the remaining failures.\n`
    report += detail
  }
  return `${report}\n`
}

export const markdownNotGraded = (title: string, advice: string, problem: string): string =>
  `## ${inline(title)}: not graded\n\n${advice}\n\n${block(truncateMiddle(problem))}\n`
