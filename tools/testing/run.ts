import os from 'node:os'
import path from 'node:path'
import { plural } from '../../src/lib/plural.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { add, summary } from './counts.ts'
import type { Job } from './jobs.ts'
import type { Outcome } from './outcomes.ts'
import { prepare } from './prepare.ts'
import { Queue } from './queue.ts'
import { logOf, runGroup } from './run-group.ts'

/** One for each core, as long as each has the 4 GB that the largest lab needs. */
const WORKERS = Math.max(1, Math.min(os.availableParallelism(), Math.round(os.totalmem() / 2 ** 32)))

interface Options {
  workers?: number
  /** When whatever is still running is stopped, in ms since 1970. */
  deadline?: number
  /** Gets the outcomes of the jobs that have run to their end. */
  record?: (outcomes: Outcome[]) => void
}

/** Builds, then runs the jobs, with a line for each group. Returns those that had no time to end as `left`. */
export async function runJobs(
  jobs: Job[],
  { workers = WORKERS, deadline = Infinity, record }: Options = {},
): Promise<{ outcomes: Outcome[]; left: Job[] }> {
  const secondsLeft = (): number => Math.max(0, deadline - Date.now()) / 1000
  const interrupt = new AbortController()
  for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => interrupt.abort())
  const timeouts = deadline < Infinity ? [AbortSignal.timeout(Math.floor(secondsLeft() * 1000))] : []
  const stop = AbortSignal.any([interrupt.signal, ...timeouts])
  const { tools = [], tests = [] } = Object.groupBy(jobs, ({ runner }) => (runner === 'tools' ? 'tools' : 'tests'))
  const queue = new Queue(tests, workers)
  const outcomes: Outcome[] = []
  const left = new Set(jobs)

  function report(group: Job[], ended: Outcome[], seconds: number): void {
    const counts = ended.reduce(add, { passed: 0, failed: 0 })
    const skipped = ended.flatMap((outcome) => outcome.skipped).length
    const count = `${outcomes.push(...ended)}/${jobs.length}`.padStart(9)
    const name = group.length === 1 ? group[0]!.name : `${group[0]!.name} and ${plural(group.length - 1, 'more job')}`
    const minutes = Math.round(Math.min(queue.secondsToGo, secondsLeft()) / 60)
    const estimate = minutes > 0 ? `; ${minutes} min to go` : ''
    const unfailed = stop.aborted ? ['-', '; stopped before its end'] : ['✓', estimate]
    const [mark, more] = counts.failed > 0 ? ['✗', `; see ${path.relative(ROOT, logOf(group))}`] : unfailed
    console.log(`${count} ${mark} ${name}: ${summary(counts, skipped)} in ${Math.ceil(seconds)} s${more}`)
  }

  async function run(group: Job[]): Promise<number> {
    const started = performance.now()
    const ended = await runGroup(group, stop)
    const seconds = (performance.now() - started) / 1000
    report(group, ended, seconds)
    if (stop.aborted) return seconds
    record?.(ended)
    for (const job of group) left.delete(job)
    return seconds
  }

  async function runTools(): Promise<void> {
    for (const job of tools) if (!stop.aborted) await run([job])
  }

  async function runTests(): Promise<void> {
    for (let group; !stop.aborted && (group = queue.take(secondsLeft()));) queue.finish(group, await run(group))
  }

  // The tools need no build, so the first worker runs them meanwhile.
  const prepared = prepare(jobs, stop)
  await Promise.all(
    Array.from({ length: workers }, (_, worker) => Promise.all([prepared, worker === 0 && runTools()]).then(runTests)),
  )
  if (interrupt.signal.aborted) throw new Error('Interrupted.')
  return { outcomes, left: [...left] }
}
