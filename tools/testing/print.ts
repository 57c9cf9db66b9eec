import { plural } from '../../src/lib/plural.ts'
import { add, summary } from './counts.ts'
import type { Job } from './jobs.ts'
import type { Outcome, RunResult } from './outcomes.ts'

export const minutesText = (seconds: number): string => `${Math.floor(seconds / 60)} min ${Math.floor(seconds % 60)} s`

/** The minutes that `npm test` should take after `npm start`, on two cores. Machines differ, so no run fails over it. */
const BUDGET = 5

export function durationText(seconds: number): string {
  const took = `The quick tests took ${minutesText(seconds)}`
  return seconds <= 60 * BUDGET
    ? `${took}.`
    : `${took}, and should take ${BUDGET} min without the set-up. Unless this machine is slow or busy, speed up the ` +
        'slowest jobs, or list them as slow in tools/testing/quick.ts.'
}

export const slowestText = (outcomes: Pick<Outcome, 'job' | 'seconds'>[], count = 5): string =>
  [
    'The slowest jobs:',
    ...outcomes
      .toSorted((a, b) => b.seconds - a.seconds)
      .slice(0, count)
      .map(({ job, seconds }) => `${seconds.toFixed(1).padStart(8)} s  ${job.name}`),
  ].join('\n')

/** Names the first few jobs. */
export const namesText = (jobs: Job[], count = 12): string =>
  [...jobs.slice(0, count).map(({ name }) => name), ...(jobs.length > count ? ['...'] : [])].join(', ')

/** Prints what has not run and what has failed, then the count, and sets the exit code. */
export function conclude({ outcomes, outOfTime, withoutChromium }: RunResult): void {
  const skipped = [...new Set(outcomes.flatMap((outcome) => outcome.skipped))]
  if (skipped.length > 0)
    console.log(`\nSkipped (docs/contributing/TESTING.md lists what they need):\n  ${skipped.join('\n  ')}`)
  const notRun = {
    'for lack of time': outOfTime,
    'for lack of Chromium': withoutChromium,
    'in full, because of the skipped tests': outcomes.flatMap((one) => (one.skipped.length > 0 ? one.job : [])),
  }
  for (const [reason, jobs] of Object.entries(notRun))
    if (jobs.length > 0) console.log(`\nNot run ${reason} (${plural(jobs.length, 'job')}): ${namesText(jobs)}`)
  const failures = [...new Set(outcomes.flatMap((outcome) => outcome.failures))]
  if (failures.length > 0) console.log(`\nFailed:\n${failures.join('\n')}`)
  const counts = outcomes.reduce(add, { passed: 0, failed: 0 })
  console.log(`\n${summary(counts, skipped.length)}`)
  process.exitCode = counts.failed === 0 ? 0 : 1
}
