import { describeInjection } from '../../checks/explore/schedule.ts'
import type { CrashLines, Finding } from '../../contract/swarm.ts'
import type { Reach } from '../../contract/workload.ts'
import { plural } from '../../lib/plural.ts'

/** What a search has found, for the terminal and for the files of `--html` and `--junit`. */
export interface Report {
  project: string
  findings: ReportedFinding[]
  /** What each endpoint got without faults. */
  reach: Reach[]
  runs: number
  /** The number of runs for each general rule; null if a scenario's own rules applied. */
  tried: Map<Finding['rule'], number> | null
  /** The aimed trials for which there was no time. */
  left: number
  /** Why the search fails although it may have no finding. */
  problems: string[]
  wallMs: number
}

export interface ReportedFinding extends Finding {
  /** The command that opens it in the debugger, if its run was saved. */
  open?: string
}

export const formatCodeLocation = ({ code }: Finding): string | undefined => code && `${code.file}:${code.line}`

export function formatSearchVerdict({ findings, runs, problems, left }: Report): string {
  if (findings.length > 0) return `${plural(findings.length, 'finding')} in ${plural(runs, 'run')}`
  return problems[0] ?? `Nothing broke in ${plural(runs, 'run')}${left > 0 ? ', but the search is incomplete' : ''}`
}

export const leftText = (left: number): string =>
  `Time ran out with ${plural(left, 'aimed run')} left. Allow more with --time.`

export const formatCrashLines = ({ text, lines }: CrashLines): string[] => [
  text,
  ...lines.map(({ file, line, text: code }) => `  ${file}:${line}: ${code}`),
]

/** Everything about a finding but its title, as plain text. */
export function formatFindingLines(finding: ReportedFinding): string[] {
  const { code, crash, exception, story, steps = [], advice, lesson, open } = finding
  return [
    ...(crash ? formatCrashLines(crash) : code ? [`${formatCodeLocation(finding)}: ${code.text}`] : []),
    ...(exception ? [exception] : []),
    ...(steps.length > 0 ? ['Shortest run:', ...steps.map((step) => `  ${step}`)] : [story]),
    ...(advice ? [`Cure: ${advice}`] : []),
    ...(lesson ? [`Lesson: ${lesson.title} (${lesson.id})`] : []),
    ...(open ? [`Debug: ${open}`] : []),
  ]
}

/** The output of `--json`. It has the keys of a search by seeds, with one entry of `list` for each finding. */
export function jsonOfFindings({ findings, runs, reach, left, wallMs }: Report) {
  return {
    seeds: runs,
    failures: findings.length,
    mismatches: 0,
    verified: false,
    verified_in: null,
    wall_ms: Math.round(wallMs),
    list: findings.map(({ seed, rule, cause, title, trial, recording: { moment, ...run } }) => ({
      seed,
      hash: '',
      broken: [{ rule, subject: cause.slice(rule.length + 2), message: title, seq: moment.seq }],
      faults: trial.faults.map(describeInjection),
      drawn: trial.faults.length,
      shrunk: true,
      schedule: { format: 'faultline-schedule/1', ...run },
    })),
    differences: [],
    endpoints: reach,
    left,
    findings: findings.map(summarise),
  }
}

/** A finding in `--json`, whatever the strategy. */
export function summarise(finding: Finding) {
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
  }
}
