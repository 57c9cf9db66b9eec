import { GENERAL_RULES } from '../../contract/general-rules.ts'
import { escapeMarkup } from '../../grading/result-formats.ts'
import { formatFindingLines, listProblems, type Report } from './report.ts'

/** [E42] One failed test for each finding, and one test for each general rule that has none. */
export function renderJunitReport(report: Report): string {
  const { project, findings, tried, runs, wallMs } = report
  const test = (group: string, name: string, inner = '', more = ''): string =>
    `    <testcase classname="${escapeMarkup(`swarm.${group}`)}" name="${escapeMarkup(name)}"${more}>${inner}</testcase>`
  const failed = findings.map((finding) => {
    const { rule, cause, title, code } = finding
    const failure = `<failure message="${escapeMarkup(title)}" type="${rule}">${escapeMarkup(formatFindingLines(finding).join('\n'))}</failure>`
    return test(rule, cause, failure, code ? ` file="${escapeMarkup(code.file)}" line="${code.line}"` : '')
  })
  const errors = listProblems(report).map((problem) =>
    test('search', problem, `<error message="${escapeMarkup(problem)}"/>`),
  )
  const unbroken = tried ? [...GENERAL_RULES].filter(([rule]) => !findings.some((one) => one.rule === rule)) : []
  const passed = unbroken.map(([rule, sentence]) =>
    test(rule, sentence, tried!.has(rule) ? '' : '<skipped message="No run tested this rule"/>'),
  )
  if (!tried && failed.length + errors.length === 0)
    passed.push(test('scenario', `The steady state holds in ${runs} runs`))
  const tests = [...failed, ...errors, ...passed]
  const skipped = unbroken.filter(([rule]) => !tried!.has(rule)).length
  const counts = `tests="${tests.length}" failures="${failed.length}" errors="${errors.length}" skipped="${skipped}"`
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    '<testsuites>',
    `  <testsuite name="${escapeMarkup(`faultline swarm ${project}`)}" ${counts} time="${(wallMs / 1000).toFixed(1)}">`,
    ...tests,
    '  </testsuite>',
    '</testsuites>',
    '',
  ].join('\n')
}
