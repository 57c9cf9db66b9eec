import os from 'node:os'
import path from 'node:path'
import { plural } from '../../src/lib/plural.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { add, summary } from './counts.ts'
import { doubtsAbout } from './doubts.ts'
import { git } from './git.ts'
import type { Inputs } from './inputs/inputs.ts'
import type { Outcome } from './outcomes.ts'
import type { DueJob } from './plan.ts'
import { prepare } from './prepare.ts'
import { Queue } from './queue.ts'
import type { Records } from './records.ts'
import { logOf, readsOf, runGroup } from './run-group.ts'

/** One for each core, as long as each has the 4 GB that the largest lab needs. */
const WORKERS = Math.max(1, Math.min(os.availableParallelism(), Math.round(os.totalmem() / 2 ** 32)))

interface Options {
  inputs: Inputs
  records: Records
  workers?: number
  /** Jobs that are not quick start only if they can end before this time, in ms since 1970. */
  deadline?: number
}

/** Builds, then runs and records the jobs, with a line for each group. Returns those that had no time as `left`. */
export async function runJobs(
  jobs: DueJob[],
  { inputs, records, workers = WORKERS, deadline = Infinity }: Options,
): Promise<{ outcomes: Outcome[]; left: DueJob[] }> {
  const interrupt = new AbortController()
  for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => interrupt.abort())
  const commit = git(ROOT, 'rev-parse', 'HEAD')
  const { tools = [], tests = [] } = Object.groupBy(jobs, ({ runner }) => (runner === 'tools' ? 'tools' : 'tests'))
  const queue = new Queue(tests, workers)
  const outcomes: Outcome[] = []
  const secondsLeft = (): number => (deadline - Date.now()) / 1000

  function report(group: DueJob[], ended: Outcome[], seconds: number): void {
    const counts = ended.reduce(add, { passed: 0, failed: 0 })
    const skipped = ended.flatMap((outcome) => outcome.skipped).length
    const count = `${outcomes.push(...ended)}/${jobs.length}`.padStart(9)
    const name = group.length === 1 ? group[0]!.name : `${group[0]!.name} and ${plural(group.length - 1, 'more job')}`
    const minutes = Math.round(Math.min(queue.secondsToGo, secondsLeft()) / 60)
    const estimate = minutes > 0 ? `; ${minutes} min to go` : ''
    const [mark, more] = counts.failed > 0 ? ['✗', `; see ${path.relative(ROOT, logOf(group))}`] : ['✓', estimate]
    console.log(`${count} ${mark} ${name}: ${summary(counts, skipped)} in ${Math.ceil(seconds)} s${more}`)
  }

  function record(group: DueJob[], ended: Outcome[]): void {
    const doubts = doubtsAbout(group, inputs, readsOf(group))
    for (const [i, job] of group.entries()) {
      const { passed, failed, skipped, seconds } = ended[i]!
      const digests = { inputs: inputs.digestOf(job), deferred: inputs.deferredDigestOf(job) }
      if (doubts.has(job)) console.log(`            ${job.name} is not recorded: ${doubts.get(job)}`)
      else records.write(job, { ...digests, isBrief: job.isBrief, passed, failed, skipped, seconds, commit })
    }
  }

  async function run(group: DueJob[]): Promise<number> {
    const started = performance.now()
    const ended = await runGroup(group, interrupt.signal)
    const seconds = (performance.now() - started) / 1000
    if (interrupt.signal.aborted) return seconds
    report(group, ended, seconds)
    record(group, ended)
    return seconds
  }

  async function runTools(): Promise<void> {
    for (const job of tools) if (!interrupt.signal.aborted) await run([job])
  }

  async function runTests(): Promise<void> {
    for (let group; !interrupt.signal.aborted && (group = queue.take(secondsLeft()));)
      queue.finish(group, await run(group))
  }

  // The tools need no build, so the first worker runs them meanwhile.
  const prepared = prepare(jobs, inputs)
  await Promise.all(
    Array.from({ length: workers }, (_, worker) => Promise.all([prepared, worker === 0 && runTools()]).then(runTests)),
  )
  if (interrupt.signal.aborted) throw new Error('Interrupted. `npm run test:all` continues with what has not passed.')
  return { outcomes, left: queue.waiting }
}
