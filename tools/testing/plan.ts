import type { Wanted } from './arguments.ts'
import type { Inputs } from './inputs.ts'
import { named, type Job } from './jobs.ts'
import { inTurns, longestFirst, shardsOf, withFirstTurnAssured } from './order.ts'
import type { Records } from './records.ts'

/** Returns the jobs that the arguments ask for, in order, and those of them that have to run. */
export function planRun(
  all: Job[],
  { names, shard, minutes, again }: Wanted,
  { inputs, records, day }: { inputs: Inputs; records: Records; day: number },
): { wanted: Job[]; due: Job[] } {
  const chosen = named(all, names)
  // The records play no part in this, because each shard may have different ones.
  const own = shard ? shardsOf(chosen, shard.count)[shard.index - 1]! : chosen
  const isLimited = minutes !== Infinity
  const wanted = isLimited ? inTurns(own, (job) => records.read(job), day) : longestFirst(own)
  const isDue = (job: Job): boolean => {
    if (again || names.length > 0 || (isLimited && job.tier === 'core')) return true
    const status = records.status(job, inputs.digestOf(job))
    // Skipped tests would most likely be skipped again, which is a poor use of limited time.
    return status !== 'passed' && !(isLimited && status === 'skipped tests')
  }
  const due = wanted.filter(isDue)
  return { wanted, due: isLimited ? withFirstTurnAssured(due) : due }
}
