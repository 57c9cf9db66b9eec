import { describeInjection, type Schedule } from '../../checks/scenario/schedule.ts'
import type { CrashLines, Finding } from '../../contract/swarm.ts'
import type { Reach } from '../../contract/workload.ts'
import { plural } from '../../lib/plural.ts'
import type { FailedRun } from '../search/seeds.ts'
import type { Mismatch, Verified } from '../search/verify.ts'

/** What a search has found, by either strategy. */
export interface SearchResult {
  findings: ReportedFinding[]
  failures: FailedRun[]
  runs: number
  /** The number of runs for each general rule; null if a scenario's own rules applied. */
  tried: Map<Finding['rule'], number> | null
  /** The aimed trials for which there was no time. */
  left: number
  /** What has gone wrong without becoming a finding. */
  problems: string[]
  /** Where each seed was run again, and which ones differed there. */
  verified: Verified | null
  mismatches: Mismatch[]
}

/** The one source of the terminal's output, `--json`, `--html` and `--junit`. */
export interface Report extends SearchResult {
  project: string
  /** What each endpoint got without faults. */
  reach: Reach[]
  wallMs: number
}

export interface ReportedFinding extends Finding {
  /** The files in which `--out` has saved it, and the command that opens it in the debugger. */
  files?: string[]
  open?: string
}

export function toSchedule({ recording: { moment: _moment, ...run } }: Finding): Schedule {
  return { format: 'faultline-schedule/1', ...run }
}

export const listProblems = ({ problems, mismatches }: Report): string[] => [
  ...problems,
  ...mismatches.map(({ seed }) => `Seed ${seed} gives a different log when it is run again`),
]

export const hasPassed = (report: Report): boolean => report.findings.length + listProblems(report).length === 0

export const formatCodeLocation = ({ code }: Finding): string | undefined => code && `${code.file}:${code.line}`

export function formatSearchVerdict(report: Report): string {
  const { findings, runs, left } = report
  if (findings.length > 0) return `${plural(findings.length, 'finding')} in ${plural(runs, 'run')}`
  if (!hasPassed(report)) return `${plural(listProblems(report).length, 'problem')} in ${plural(runs, 'run')}`
  return `Nothing broke in ${plural(runs, 'run')}${left > 0 ? ', but the search is incomplete' : ''}`
}

export const leftText = (left: number): string =>
  `Time ran out with ${plural(left, 'targeted run')} left. Increase --time.`

export const formatCrashLines = ({ text, lines }: CrashLines): string[] => [
  text,
  ...lines.map(({ file, line, text: code }) => `  ${file}:${line}: ${code}`),
]

/** Everything about a finding but its title, as plain text. */
export function formatFindingLines(finding: ReportedFinding): string[] {
  const { code, crash, exception, story, steps = [], advice, lesson, open, noCheck } = finding
  return [
    ...(crash ? formatCrashLines(crash) : code ? [`${formatCodeLocation(finding)}: ${code.text}`] : []),
    ...(exception ? [exception] : []),
    ...(steps.length > 0 ? ['Shortest run:', ...steps.map((step) => `  ${step}`)] : [story]),
    ...(advice ? [`Fix: ${advice}`] : []),
    ...(lesson ? [`Lesson: ${lesson.title} (${lesson.id})`] : []),
    ...(noCheck ? [`No check is offered. ${noCheck}`] : []),
    ...(open ? [`Debug: ${open}`] : []),
  ]
}

/** The output of `--json`. */
export function toSwarmJson({ findings, failures, runs, reach, left, problems, verified, mismatches, wallMs }: Report) {
  return {
    seeds: runs,
    failures: failures.length,
    mismatches: mismatches.length,
    verified: verified !== null,
    verified_in: verified,
    wall_ms: Math.round(wallMs),
    left,
    findings: findings.map(summarise),
    problems,
    list: failures.map((run) => ({ ...run, faults: run.faults.map(describeInjection) })),
    differences: mismatches.map(({ seed, hashes, difference }) => ({ seed, hashes, first: difference })),
    endpoints: reach,
  }
}

function summarise(finding: Finding) {
  const { cause, seed, rule, title, story, code, crash, exception, steps, advice, lesson, check } = finding
  return {
    cause,
    seed,
    rule,
    title,
    story,
    code,
    crash,
    exception,
    steps,
    advice,
    lesson: lesson?.id,
    check: check?.text,
    no_check: finding.noCheck,
  }
}
