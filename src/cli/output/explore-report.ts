import type { PointOfNoReturn } from '../../contract/point-of-no-return.ts'
import type { CrashLines } from '../../contract/swarm.ts'
import { formatCrashLines } from '../findings/report.ts'
import { toDeviationCommands } from '../../checks/explore/decisions.ts'
import { getFailureSignature, type Coverage, type FailingBranch } from '../../checks/explore/explore.ts'
import { plural } from '../../lib/plural.ts'
import type { Ns } from '../../lib/time.ts'
import { bad, dim, mark, printLine, seconds, strong } from './print.ts'
import { indent, escapeControlChars } from '../../lib/terminal-text.ts'
import { pointOfNoReturnJson } from './points-of-no-return.ts'

export interface ExploreReport {
  coverage: Coverage
  failing: FailingBranch[]
  from: number
  within: number
  wallMs: number
  pointsOfNoReturn: Map<FailingBranch, PointOfNoReturn>
  crashes: Map<FailingBranch, CrashLines>
}

export const sumCoverage = (parts: Coverage[]): Coverage =>
  parts.reduce((a, b) => ({
    run: a.run + b.run,
    left: a.left + b.left,
    wallMs: Math.max(a.wallMs, b.wallMs),
    pruned: {
      commuting: a.pruned.commuting + b.pruned.commuting,
      silent: a.pruned.silent + b.pruned.silent,
      seen: a.pruned.seen + b.pruned.seen,
    },
  }))

/**
 * [E7] The share of the known branches that have run. Skipped ones do not count: those that are left have yet to show
 * theirs, and their own further branches.
 */
const shareOf = ({ run, left }: Coverage): number => run / (run + left)

export function toExploreJson({ coverage, failing, from, within, wallMs, pointsOfNoReturn, crashes }: ExploreReport) {
  return {
    branches: coverage.run,
    failing: failing.length,
    pruned: coverage.pruned,
    left: coverage.left,
    covered: shareOf(coverage),
    branches_per_s: Math.round((coverage.run / (wallMs / 1000)) * 10) / 10,
    from_s: from / 1e9,
    within_s: within / 1e9,
    wall_ms: Math.round(wallMs),
    list: failing.map((one) => ({
      steps: one.deviations.map(({ t, words }) => ({ t_s: t / 1e9, what: words })),
      broken: one.broken,
      schedule: one.schedule,
      crash: crashes.get(one),
      ...(pointsOfNoReturn.has(one) ? { turning_point: pointOfNoReturnJson(pointsOfNoReturn.get(one)!) } : {}),
    })),
  }
}

const comeback = (after: Ns): string =>
  after === 0 ? 'its kubelet restarts it' : `it restarts ${after / 1e6} ms later`

/** Prints one failing branch: what breaks, and the steps that lead to it. */
export function printFailingBranch({ deviations, broken, schedule }: FailingBranch): void {
  printLine(`${mark(false)} ${strong(escapeControlChars(broken[0]!.message))}`)
  const races = schedule.commands.some(
    ({ command }) => command.type === 'arm' && command.spec.type === 'thread_switches',
  )
  if (races) printLine('    while threads interrupt each other')
  if (deviations.length === 0) printLine('    without any crash or reordering')
  for (const deviation of deviations) {
    printLine(
      `    ${dim(`${(deviation.t / 1e9).toFixed(6)} s`)}  ${escapeControlChars(deviation.words)}${deviation.kind === 'crash' ? dim(`; ${comeback(deviation.restartAfter)}`) : ''}`,
    )
    for (const command of toDeviationCommands(deviation))
      if (command.type === 'delay')
        printLine(dim(`              delay connection ${command.conn} by ${command.ns / 1e6} ms`))
  }
}

export function printCrashLines({ deviations }: FailingBranch, crash: CrashLines): void {
  printLine(`${strong('The crash')} ${dim(escapeControlChars(deviations.map(({ words }) => words).join(', ')))}`)
  printLine(indent(escapeControlChars(formatCrashLines(crash).join('\n')), '    '))
}

export function printCoverage({ coverage, failing, wallMs }: ExploreReport, most: number): void {
  const { run, left } = coverage
  const { commuting, silent, seen } = coverage.pruned
  const findings = new Set(failing.map(getFailureSignature)).size
  const verdict = failing.length === 0 ? 'no failures' : bad(`${failing.length} fail (${plural(findings, 'finding')})`)
  printLine(
    `${mark(failing.length === 0)} ${strong(`${plural(coverage.run, 'branch').replace('branchs', 'branches')} in ${seconds(wallMs)}`)}, ${verdict}`,
  )
  printLine(
    indent(
      left === 0 && run === 1 && failing.length === 1
        ? 'covered: only the branch without crashes or reorderings, which already fails'
        : left === 0
          ? 'covered: 100.0 % of the possibilities within the limits; 0 left'
          : `covered: ${run} of at least ${run + left} branches (${(Math.floor(shareOf(coverage) * 1000) / 10).toFixed(1)} %); ${left} left (--most is ${most})`,
      '    ',
    ),
  )
  printLine(
    dim(
      indent(
        `skipped, because the result is the same: ${commuting} orders of messages to different services, ${silent} crashes after steps without a visible effect, ${seen} branches that reached a known state`,
        '    ',
      ),
    ),
  )
}
