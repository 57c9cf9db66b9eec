import os from 'node:os'
import path from 'node:path'
import { plural } from '../../src/lib/plural.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { add, summary } from './counts.ts'
import type { Job } from './jobs.ts'
import type { Outcome, RunResult } from './outcomes.ts'
import { prepare, provideChromium } from './prepare.ts'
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

/** Builds, then runs the jobs, with a line for each group. */
export async function runJobs(
  wanted: Job[],
  { workers = WORKERS, deadline = Infinity, record }: Options = {},
): Promise<RunResult> {
  const withoutChromium = provideChromium(wanted)
  const jobs = wanted.filter((job) => !withoutChromium.includes(job))
  const secondsLeft = (): number => Math.max(0, deadline - Date.now()) / 1000
  const interrupt = new AbortController()
  for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => interrupt.abort())
  const timeouts = deadline < Infinity ? [AbortSignal.timeout(Math.floor(secondsLeft() * 1000))] : []
  const stop = AbortSignal.any([interrupt.signal, ...timeouts])
  const { tools = [], tests = [] } = Object.groupBy(jobs, ({ runner }) => (runner === 'tools' ? 'tools' : 'tests'))
  const queue = new Queue(tests, workers)
  const outcomes: Outcome[] = []

  function report(group: Job[], ended: Outcome[], seconds: number): void {
    const counts = ended.reduce(add, { passed: 0, failed: 0 })
    const skipped = ended.flatMap((outcome) => outcome.skipped).length
    const count = `${outcomes.push(...ended)}/${jobs.length}`.padStart(9)
    const name = group.length === 1 ? group[0]!.name : `${group[0]!.name} and ${plural(group.length - 1, 'more job')}`
    const minutes = Math.round(Math.min(queue.secondsToGo, secondsLeft()) / 60)
    const estimate = minutes > 0 ? `; ${minutes} min to go` : ''
    const [mark, more] =
      counts.failed > 0 ? ['✗', `; see ${path.relative(ROOT, logOf(group))}`] : [skipped > 0 ? '-' : '✓', estimate]
    const said = ended.length === 0 ? 'stopped after' : `${summary(counts, skipped)} in`
    console.log(`${count} ${ended.length === 0 ? '-' : mark} ${name}: ${said} ${Math.ceil(seconds)} s${more}`)
  }

  async function run(group: Job[]): Promise<number> {
    const started = performance.now()
    // A job that is cut short has not passed. A test that had failed by then is a real failure all the same.
    const ended = (await runGroup(group, stop)).filter(({ failed }) => !stop.aborted || failed > 0)
    const seconds = (performance.now() - started) / 1000
    report(group, ended, seconds)
    if (!stop.aborted) record?.(ended)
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
  const done = new Set(outcomes.map(({ job }) => job))
  return { outcomes, outOfTime: jobs.filter((job) => !done.has(job)), withoutChromium }
}
