import { expectedSeconds, totalSeconds } from './durations.ts'
import type { Job } from './jobs.ts'
import type { JobRecord } from './records.ts'

/** On machines without records, each job is among the first once in this many days. A day's share fits into CI. */
export const ROTATION_DAYS = 36

const TIERS: Job['tier'][] = ['quick', 'core', 'rotating']
const byTier = (a: Job, b: Job): number => TIERS.indexOf(a.tier) - TIERS.indexOf(b.tier)
const byLength = (a: Job, b: Job): number => expectedSeconds(b) - expectedSeconds(a)

/** The longest of each tier come first, so that no core is left idle for long at the end. */
export const longestFirst = (jobs: Job[]): Job[] => jobs.toSorted((a, b) => byTier(a, b) || byLength(a, b))

/** Divides the jobs into shards that take about equally long. */
export function shardsOf(jobs: Job[], count: number): Job[][] {
  const shards = Array.from({ length: count }, (): Job[] => [])
  for (const job of jobs.toSorted(byLength))
    shards.reduce((a, b) => (totalSeconds(b) < totalSeconds(a) ? b : a)).push(job)
  return shards
}

/**
 * The order for a run that has no time for all jobs. After the core come those that failed last time, and then those
 * that have waited longest. Among jobs that have never run on this machine, the day decides.
 */
export function inTurns(jobs: Job[], lastRun: (job: Job) => JobRecord | undefined, day: number): Job[] {
  const shards = shardsOf(
    jobs.filter(({ tier }) => tier === 'rotating'),
    ROTATION_DAYS,
  )
  const waiting = shards
    .flatMap((_, i) => shards[(day + i) % ROTATION_DAYS]!)
    .map((job) => {
      const { failed = 0, ended = 0 } = lastRun(job) ?? {}
      return { job, since: failed > 0 ? -1 : ended }
    })
  return [
    ...longestFirst(jobs.filter(({ tier }) => tier !== 'rotating')),
    ...waiting.sort((a, b) => a.since - b.since).map(({ job }) => job),
  ]
}

/**
 * Adds the job whose turn it is to the core. Otherwise a long job might never fit into the time that the core leaves,
 * and on a slow machine no job would.
 */
export function withFirstTurnAssured(jobs: Job[]): Job[] {
  const fixed = jobs.filter(({ tier }) => tier !== 'rotating')
  const [first, ...others] = jobs.filter(({ tier }) => tier === 'rotating')
  return first ? [...longestFirst([...fixed, { ...first, tier: 'core' }]), ...others] : jobs
}
