import type { LinkMoment } from '../../contract/link.ts'
import { plural } from '../../lib/plural.ts'
import { shellQuote } from '../../lib/shell-quote.ts'
import { optionsText } from '../input/options-text.ts'
import type { BrowserName } from '../browser/browser.ts'
import type { Difference } from '../../checks/explore/compare-logs.ts'
import { describeInjection, type Injected, type Schedule } from '../../checks/explore/schedule.ts'
import { canonicalEvent } from '../../kernel/index.ts'
import { bad, dim, mark, printLine, seconds, strong } from './print.ts'
import { indent, escapeControlChars } from '../../lib/terminal-text.ts'
import type { ScenarioOptions } from '../search/scenario-source.ts'
import type { SeedRun } from '../../checks/explore/swarm.ts'
import { nameCause, getViolationSignature } from '../../checks/explore/violation.ts'
import type { Finding } from '../../contract/swarm.ts'
import { formatCrashLines, summarise } from '../findings/report.ts'
import { sayFinding } from '../findings/search.ts'

/** A failing seed, with the shortest schedule found for it. */
export interface FailedSeed {
  run: SeedRun
  injected: Injected[]
  shrunk: boolean
  schedule: Schedule | null
  moment: LinkMoment | null
}

export interface Mismatch {
  seed: number
  hashes: [string, string]
  difference: Difference | null
}

/** Where each seed was run again. */
type Verified = 'process' | BrowserName
const AGAIN: Record<Verified, string> = {
  process: 'in a fresh process',
  chromium: 'in Chromium',
  firefox: 'in Firefox',
}

export interface SwarmReport {
  seeds: number
  failures: FailedSeed[]
  findings: Finding[]
  mismatches: Mismatch[]
  verified: Verified | null
  wallMs: number
}

export function toSwarmJson({ seeds, failures, findings, mismatches, verified, wallMs }: SwarmReport) {
  return {
    seeds,
    failures: failures.length,
    mismatches: mismatches.length,
    verified: verified !== null,
    verified_in: verified,
    wall_ms: Math.round(wallMs),
    list: failures.map(({ run, injected, shrunk, schedule }) => ({
      seed: run.seed,
      hash: run.hash,
      broken: run.broken,
      faults: injected.map(describeInjection),
      drawn: run.injected.length,
      shrunk,
      schedule,
    })),
    differences: mismatches.map(({ seed, hashes, difference }) => ({ seed, hashes, first: difference })),
    findings: findings.map(summarise),
  }
}

/** Prints the report. Seeds that fail in the same way are one finding, shown by the seed with the shortest schedule. */
export function printSwarmReport(
  report: SwarmReport,
  dir: string,
  { cluster, checks, before, setup, header, request, kubectl }: ScenarioOptions & { checks?: string } = {},
): void {
  const options = optionsText({ cluster, checks, before, setup, header, request, kubectl })
  const again = `faultline swarm ${shellQuote(dir)}${options}`
  const { failures, findings, mismatches } = report
  const groups = Map.groupBy(failures, ({ run }) => nameCause(run.broken[0]!))
  for (const [cause, group] of groups)
    sayGroup(
      group,
      again,
      findings.find((finding) => finding.cause === cause),
    )
  // A seed is listed under its first failure, but may have shown others.
  for (const finding of findings) if (!groups.has(finding.cause)) sayFinding(finding)
  for (const mismatch of mismatches.slice(0, 5)) sayMismatch(mismatch)
  if (mismatches.length > 5) printLine(dim(`  and ${mismatches.length - 5} more seeds with differences`))
  const where = report.verified === null ? '' : AGAIN[report.verified]
  const verified =
    where === ''
      ? ''
      : mismatches.length === 0
        ? `, all identical when run again ${where}`
        : `, ${bad(`${mismatches.length} different when run again ${where}`)}`
  const verdict =
    failures.length === 0 ? 'no failures' : `${failures.length} ${failures.length === 1 ? 'fails' : 'fail'}`
  printLine(
    `${mark(failures.length + mismatches.length === 0)} ${strong(`${plural(report.seeds, 'seed')} in ${seconds(report.wallMs)}: ${verdict}`)}${verified}`,
  )
}

const MAX_NAMED = 10

/** Names the files of `--out`, and how to replay the first. `project`: null for a lesson, which `run` refuses. */
export function printWrittenFiles(
  files: string[],
  project: string | null,
  cluster = false,
  before: string[] = [],
): void {
  const [first] = files
  if (first === undefined) return
  const more = files.length > MAX_NAMED ? ` and ${files.length - MAX_NAMED} more` : ''
  printLine(dim(`  wrote ${escapeControlChars(files.slice(0, MAX_NAMED).join(', '))}${more}`))
  if (project === null) return
  const options = optionsText({ cluster, before, schedule: first })
  printLine(dim(`  replay one: faultline run ${escapeControlChars(shellQuote(project) + options)}`))
}

function sayGroup(group: FailedSeed[], again: string, finding: Finding | undefined): void {
  const best = group.reduce((a, b) => (cost(b) < cost(a) ? b : a))
  const others = group.filter((failure) => failure !== best).map((failure) => failure.run.seed)
  printLine(
    `${mark(false)} ${strong(escapeControlChars(getViolationSignature(best.run.broken[0]!)))} ${dim(`(${plural(group.length, 'seed')})`)}`,
  )
  printLine(indent(bad(escapeControlChars(best.run.broken[0]!.message)), '    '))
  if (best.injected.length === 0) printLine('    without any fault')
  else
    printLine(
      `    seed ${best.run.seed}, ${best.shrunk ? `${plural(best.injected.length, 'fault')} of the ${best.run.injected.length} drawn` : 'as drawn'}:`,
    )
  for (const injected of best.injected) printLine(`      ${escapeControlChars(describeInjection(injected))}`)
  // A finding is that of its own seed, whose crash may have struck elsewhere than that of the shortest.
  if (finding?.crash) {
    const seed = finding.seed === best.run.seed ? '' : `with seed ${finding.seed}, `
    printLine(indent(escapeControlChars(seed + formatCrashLines(finding.crash).join('\n')), '    '))
  }
  printLine(
    dim(
      `    run it again: ${escapeControlChars(again)} --seeds ${best.run.seed}${others.length > 0 ? `; also ${others.slice(0, 12).join(', ')}${others.length > 12 ? ', ...' : ''}` : ''}`,
    ),
  )
}

/** Sorts shortened schedules first, then those with few faults. */
const cost = ({ injected, shrunk }: FailedSeed): number => injected.length + (shrunk ? 0 : 100)

function sayMismatch({ seed, hashes, difference }: Mismatch): void {
  printLine(
    `${mark(false)} ${strong(`seed ${seed} gives a different log when run again`)} ${dim(`${hashes[0].slice(0, 12)} and ${hashes[1].slice(0, 12)}`)}`,
  )
  if (!difference) {
    printLine('    two more runs gave identical logs, so the difference depends on what ran before')
    return
  }
  printLine(`    the first difference is at event ${difference.seq}:`)
  printLine(
    `      first    ${escapeControlChars(difference.left ? canonicalEvent(difference.left) : 'no more events')}`,
  )
  printLine(
    `      again    ${escapeControlChars(difference.right ? canonicalEvent(difference.right) : 'no more events')}`,
  )
}
