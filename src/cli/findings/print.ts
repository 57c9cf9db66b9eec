import { canonicalEvent } from '../../kernel/index.ts'
import { shellQuote } from '../../lib/shell-quote.ts'
import { indent, escapeControlChars } from '../../lib/terminal-text.ts'
import { optionsText } from '../input/options-text.ts'
import { dim, mark, printLine, seconds, strong } from '../output/print.ts'
import { printWrittenFiles } from '../output/written-files.ts'
import type { ScenarioOptions } from '../search/scenario-source.ts'
import type { Mismatch, Verified } from '../search/verify.ts'
import {
  formatFindingLines,
  formatSearchVerdict,
  hasPassed,
  leftText,
  type Report,
  type ReportedFinding,
} from './report.ts'
import type { Searched } from './write.ts'

const MAX_MISMATCHES = 5
const MAX_SEEDS = 12
const AGAIN: Record<Verified, string> = {
  process: 'in a fresh process',
  chromium: 'in Chromium',
  firefox: 'in Firefox',
}

type Options = ScenarioOptions & { checks?: string; out?: string }

export function printFinding(finding: ReportedFinding): void {
  printFailure(finding.title, formatFindingLines(finding))
}

/** Prints what follows the findings. */
export function printVerdict(report: Report, searched: Searched, options: Options): void {
  const { findings, problems, mismatches, verified, left, wallMs } = report
  for (const problem of problems) printFailure(problem)
  for (const mismatch of mismatches.slice(0, MAX_MISMATCHES)) printMismatch(mismatch)
  const again =
    verified === null
      ? ''
      : `, ${mismatches.length === 0 ? 'all identical' : `${mismatches.length} different`} when run again ${AGAIN[verified]}`
  printLine(
    `\n${mark(hasPassed(report))} ${strong(formatSearchVerdict(report))}${again} ${dim(`(${seconds(wallMs)})`)}`,
  )
  if (left > 0) printLine(`  ${leftText(left)}`)
  if (!report.tried) printFailingSeeds(report, searched.dir, options)
  if (findings.length > 0) printNextSteps(findings, searched, options)
}

function printFailure(title: string, lines: string[] = []): void {
  printLine(`\n${mark(false)} ${strong(escapeControlChars(title))}`)
  if (lines.length > 0) printLine(indent(escapeControlChars(lines.join('\n')), '    '))
}

function printMismatch({ seed, hashes, difference }: Mismatch): void {
  const title = `Seed ${seed} gives a different log when run again: the hashes are ${hashes.map((hash) => hash.slice(0, 12)).join(' and ')}`
  if (!difference)
    return printFailure(title, ['Two more runs gave identical logs, so the difference depends on what ran before.'])
  const [first, again] = [difference.left, difference.right].map((event) =>
    event ? canonicalEvent(event) : 'no more events',
  )
  printFailure(title, [`The first difference is at event ${difference.seq}:`, `  first  ${first}`, `  again  ${again}`])
}

function printFailingSeeds({ failures }: Report, dir: string, options: Options): void {
  const seeds = failures.map(({ seed }) => seed)
  if (seeds.length === 0) return
  const { cluster, checks, before, setup, header, request, kubectl } = options
  const same = optionsText({ cluster, checks, before, setup, header, request, kubectl })
  const more = seeds.length > MAX_SEEDS ? ` and ${seeds.length - MAX_SEEDS} more` : ''
  printLine(dim(`  failing seeds: ${seeds.slice(0, MAX_SEEDS).join(', ')}${more}`))
  printLine(dim(`  run one again: faultline swarm ${escapeControlChars(shellQuote(dir) + same)} --seeds ${seeds[0]}`))
}

function printNextSteps(
  findings: ReportedFinding[],
  { dir, target, before }: Searched,
  { out, cluster }: Options,
): void {
  const hasChecks = findings.some(({ check }) => check)
  if (out === undefined)
    return printLine(dim(`  Add --out FOLDER to save each finding's run${hasChecks ? ' and its pytest check' : ''}.`))
  const written = findings.flatMap(({ files = [] }) => files)
  printWrittenFiles(written, target.lesson ? null : dir, cluster, before)
  if (!hasChecks || target.lesson) return
  const test = `faultline test ${shellQuote(dir)}${optionsText({ cluster, before })}`
  printLine(dim(`  Copy the checks to checks/. Then \`${escapeControlChars(test)}\` fails until the bugs are fixed.`))
}
