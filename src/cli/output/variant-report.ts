import { bad, dim, mark, printLine, seconds, strong } from './print.ts'
import { indent, escapeControlChars } from '../../lib/terminal-text.ts'
import type { VariantReport } from '../../authoring/variant-report.ts'
import { describeLongestCheck } from '../../authoring/check-budget.ts'
import { formatVariantLabel } from '../../authoring/variants.ts'
import { listLearnerFeedback } from '../../authoring/learner-feedback.ts'

/**
 * Returns a function that reports each variant. If the checks cannot run at all, the reason is the same for every
 * variant and is given once.
 */
export function variantReporter(): (report: VariantReport) => void {
  let before = ''
  return (report) => {
    const why = report.problems.join('\n')
    sayVariant(
      report.broken && why === before ? { ...report, problems: [], summary: `${report.summary}, as above` } : report,
    )
    if (report.broken) before = why
  }
}

function sayVariant({ kind, name, ok, summary, problems, wallMs, cached, results }: VariantReport): void {
  const label = formatVariantLabel({ kind, name })
  printLine(
    `  ${mark(ok)} ${label.padEnd(36)} ${escapeControlChars(summary)}  ${dim(cached ? 'cached' : seconds(wallMs))}`,
  )
  const longest = ok ? describeLongestCheck(results) : ''
  if (longest !== '') printLine(dim(`      ${escapeControlChars(longest)}`))
  for (const problem of problems) {
    const [first = '', ...more] = escapeControlChars(problem).split('\n')
    printLine(`      ${bad(first)}`)
    if (more.length > 0) printLine(dim(indent(more.join('\n'), '        ')))
  }
}

/** Prints what the page would show a learner with these files. */
export function printStarterFeedback({ results }: VariantReport): void {
  printLine(`    ${strong('With the starter code, a learner sees:')}`)
  for (const { title, message, hint } of listLearnerFeedback(results)) {
    printLine(`      ${escapeControlChars(title)}`)
    for (const line of [message, hint === '' ? '' : `Hint: ${hint}`])
      if (line !== '') printLine(indent(escapeControlChars(line), '        '))
  }
}
