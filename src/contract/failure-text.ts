import type { CheckResult, Finding } from './grade.ts'

type Failure = Pick<CheckResult, 'hidden' | 'message' | 'hint' | 'cause' | 'promise'>

/**
 * [G46] What a reader of a failed check gets, in this order. A mistake leads, and displaces the hint. Of a hidden check,
 * there is only the hint.
 */
export function partsOfFailure({ hidden, message, hint, cause }: Failure): {
  lead: Finding[]
  message: string
  findings: Finding[]
  hint: string
} {
  if (hidden) return { lead: [], message: '', findings: [], hint }
  const findings = cause?.findings ?? []
  return cause?.mistake && findings.length > 0
    ? { lead: findings, message, findings: [], hint: '' }
    : { lead: [], message, findings, hint }
}

/** A finding's lines without the indentation that all those of a file share. */
export function dedentFindingCode({ code }: Finding): Finding['code'] {
  const indentOf = (file: string): number =>
    Math.min(...code.filter((one) => one.file === file).map(({ text }) => Math.max(0, text.search(/\S/))))
  return code.map((line) => ({ ...line, text: line.text.slice(indentOf(line.file)) }))
}

/** The line that a finding's sentence names, or else its only one. Other lines are context, such as a route's. */
export const findNamedLine = ({ text, code }: Finding): Finding['code'][number] | undefined =>
  code.find(({ file, line }) => text.match(/[\w./-]+:\d+/)?.[0] === `${file}:${line}`) ??
  (code.length === 1 ? code[0] : undefined)

function findingLines(finding: Finding): string[] {
  const places = finding.code.map(({ file, line }) => `${file}:${line}`)
  const width = Math.max(...places.map(({ length }) => length))
  return [
    finding.text,
    ...dedentFindingCode(finding).map(({ text }, i) => `  ${places[i]!.padEnd(width)} | ${text}`),
    ...finding.variables.map(([name, value]) => `  ${name} = ${value}`),
  ]
}

/** [G50] A promise can fail any check, whose title then does not say what was required. */
export const nameBrokenPromise = ({ hidden, promise }: Failure): string =>
  promise && !hidden ? `Broken promise: ${promise}` : ''

/** [G46] A failed check's message with its findings, and the hint if it applies. */
export function failureText(failure: Failure): { message: string; hint: string } {
  const { lead, message, findings, hint } = partsOfFailure(failure)
  const lines = [...lead.flatMap(findingLines), message, nameBrokenPromise(failure), ...findings.flatMap(findingLines)]
  return { message: lines.filter((line) => line !== '').join('\n'), hint }
}

/** [G46] The same as lines: what the check's card on the page says. */
export function failureLines(failure: Failure): string[] {
  const { message, hint } = failureText(failure)
  return [...(message === '' ? [] : message.split('\n')), ...(hint === '' ? [] : [`Hint: ${hint}`])]
}
