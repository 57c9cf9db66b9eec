import { filterUndecided } from '../contract/check-outcome.ts'
import type { CheckResult, Verdict } from '../contract/grade.ts'
import { isNotStarted } from './service-log.ts'
import { mutantAdvice } from './mutant-advice.ts'
import { filterFailed, getCheckName, isByPromise } from './results.ts'
import type { Variant } from './variants.ts'
import { plural } from '../lib/plural.ts'

/**
 * Whether a variant behaved as its lesson says, and the problems if not. The first line of each problem states it;
 * details may follow.
 */
interface Judgement {
  ok: boolean
  summary: string
  problems: string[]
}

/** Returns the last output of a failing service, or ''. */
export type ServiceLogLookup = (result: CheckResult) => string

/** A problem on one seed. The same problem on other seeds is reported together with it. */
interface Finding {
  what: string
  seed: number
  why: string
  more: string
}

export function judgeVariant(variant: Variant, verdict: Verdict, logOf: ServiceLogLookup): Judgement {
  const seeds = [...Map.groupBy(verdict.results, (result) => result.seed)]
  const broken = verdict.results
    .filter(({ outcome }) => outcome === 'error' || outcome === 'undecided')
    .map((result) =>
      finding(`${getCheckName(result)} is ${result.outcome === 'error' ? 'broken' : 'undecided'}`, result, logOf),
    )
  // Generated traffic runs on one seed, and speaks for all.
  const generated = verdict.results.filter(({ isGenerated }) => isGenerated && variant.kind !== 'solution')
  const findings = seeds.flatMap(([seed, results]) =>
    findingsOn(seed, [...new Set([...results, ...generated])], variant, logOf),
  )
  const problems = [
    ...told([...broken, ...findings]),
    ...(findings.length > 0
      ? mutantAdvice(
          variant,
          seeds.map(([, results]) => filterFailed(results)),
        )
      : []),
  ]
  return { ok: problems.length === 0, summary: summaryOf(variant, verdict), problems }
}

const finding = (what: string, result: CheckResult, logOf: ServiceLogLookup): Finding => ({
  what,
  seed: result.seed,
  why: result.message,
  more: logOf(result),
})

function findingsOn(seed: number, results: CheckResult[], variant: Variant, logOf: ServiceLogLookup): Finding[] {
  const dead = filterFailed(results).find(isNotStarted)
  const findings = ownFindings(seed, results, variant, logOf)
  // If a service does not start, every check fails for the same reason, so report it once.
  if (dead && variant.kind === 'step') return [notStarted('the lab does not start after this step', dead)]
  if (dead && variant.kind === 'starter')
    return [
      notStarted('the starter must run and fail only for what the learner has to add, but it does not start', dead),
    ]
  return dead && findings.length > 0 ? [notStarted('nothing can be checked', dead)] : findings
}

function ownFindings(seed: number, results: CheckResult[], variant: Variant, logOf: ServiceLogLookup): Finding[] {
  const failed = filterFailed(results)
  switch (variant.kind) {
    case 'starter':
      return failed.length > 0 || variant.partly
        ? []
        : [{ what: 'the starter passes every check', seed, why: 'the learner has nothing to do', more: '' }]
    case 'step':
      return stepFindings(seed, results, variant, logOf)
    case 'solution':
      return failed.map((result) => finding(`${getCheckName(result)} fails`, result, logOf))
    case 'mutant':
      return [...wrongFailures(seed, failed, variant, logOf), ...missingHint(seed, failed, variant)]
  }
}

/** [D40] The checks up to this step pass, and the next step still has something to do. */
function stepFindings(seed: number, results: CheckResult[], { step }: Variant, logOf: ServiceLogLookup): Finding[] {
  const { passes = null, next, askedAt = {} } = step ?? {}
  const withPlace = (name: string): string => (Object.hasOwn(askedAt, name) ? `${askedAt[name]}: ${name}` : name)
  const failed = filterFailed(results)
  const findings = failed
    .filter((result) => passes?.includes(getCheckName(result)) ?? true)
    .map((result) => finding(`${withPlace(getCheckName(result))} fails after this step`, result, logOf))
  if (!next || failed.some((result) => next.checks.includes(getCheckName(result)))) return findings
  const why = 'give that step a check that fails until it is done, or merge the two steps'
  return [...findings, { what: `the checks of the next step, "${next.title}", already pass`, seed, why, more: '' }]
}

/** The explanation ends with the last lines of the service's log (src/checks/grade/wait-until-ready.ts). */
const notStarted = (what: string, { seed, message, explanation }: CheckResult): Finding => ({
  what,
  seed,
  why: message,
  more: explanation
    .split('\n')
    .slice(1)
    .filter((line) => line.trim() !== '')
    .join('\n'),
})

function wrongFailures(seed: number, failed: CheckResult[], { fails }: Variant, logOf: ServiceLogLookup): Finding[] {
  const names = new Set(failed.map(getCheckName))
  const missed = fails
    .filter((name) => !names.has(name))
    .map((name) => ({ what: `${name} should fail but passes`, seed, why: '', more: '' }))
  const extra = failed
    .filter((r) => !fails.includes(getCheckName(r)) && !isByPromise(r))
    .map((r) => finding(`${getCheckName(r)} should pass but fails`, r, logOf))
  return [...missed, ...extra]
}

function missingHint(seed: number, failed: CheckResult[], { hint }: Variant): Finding[] {
  const hints = [...new Set(failed.map((r) => r.hint).filter((text) => text !== ''))]
  if (hint === '' || hints.some((text) => text.includes(hint))) return []
  const shown =
    hints.length === 0 ? 'no hint is shown' : `the learner sees ${hints.map((text) => `"${text}"`).join('; ')}`
  return [{ what: `no hint with "${hint}"`, seed, why: shown, more: '' }]
}

/** Returns one text for each problem, however many seeds have it. If the reasons differ, it gives the first. */
function told(findings: Finding[]): string[] {
  const logs = new Set<string>()
  // Several checks may fail because of the same mistake in a service, so show its log only once.
  const once = (log: string): string => {
    if (log === '') return ''
    const again = logs.has(log)
    logs.add(log)
    return again ? '' : `\n${log}`
  }
  return [...Map.groupBy(findings, ({ what }) => what)].map(([what, same]) => {
    const seeds = [...new Set(same.map(({ seed }) => seed))]
    const { why, more, seed } = same[0]!
    const differ = same.some((finding) => finding.why !== why) ? ` (seed ${seed})` : ''
    return `${what} on ${seeds.length === 1 ? 'seed' : 'seeds'} ${seeds.join(', ')}${why === '' ? '' : `: ${why}${differ}`}${once(more)}`
  })
}

function summaryOf({ kind }: Variant, { results, ...score }: Verdict): string {
  const names = new Set(results.map(getCheckName))
  const failed = new Set(filterFailed(results).map(getCheckName))
  const undecided = new Set(filterUndecided(results).map(getCheckName))
  if (undecided.size > 0) return `leaves ${[...undecided].join(', ')} undecided`
  if (kind === 'step') return `passes ${plural(names.size - failed.size, 'check')}`
  if (kind === 'mutant' && failed.size > 0) return `fails ${[...failed].join(', ')}`
  return formatCheckTally(failed.size, names.size, score)
}

/** Says how many of `count` checks fail, or else what passing them earns. */
export function formatCheckTally(
  failed: number,
  count: number,
  { points, pointsMax }: Pick<Verdict, 'points' | 'pointsMax'>,
): string {
  const checks = count === 1 ? 'the only check' : `${failed > 0 ? `${failed} of` : 'all'} ${count} checks`
  return failed > 0 ? `fails ${checks}` : `passes ${checks}, ${points} of ${plural(pointsMax, 'point')}`
}
