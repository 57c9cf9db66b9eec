import os from 'node:os'
import path from 'node:path'
import { run } from '../../src/node/bootstrap/run.mjs'
import { ensureChromium } from '../../src/cli/browser/chromium.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { add, summary } from './counts.ts'
import type { Inputs } from './inputs.ts'
import type { Job } from './jobs.ts'
import { Queue } from './queue.ts'
import type { Records } from './records.ts'
import { logOf, runJob, type Outcome } from './run-job.ts'

/** One for each core, as long as each has the 4 GB that the largest lab needs. */
const WORKERS = Math.max(1, Math.min(os.availableParallelism(), Math.round(os.totalmem() / 2 ** 32)))

interface Options {
  inputs: Inputs
  records: Records
  workers?: number
  /** Rotating jobs start only if they can end before this time, in ms since 1970. */
  deadline?: number
}

/** Builds in a process of its own, because the bundler never gives its memory back. */
async function build(jobs: Job[]): Promise<void> {
  const isQuick = jobs.every(({ tier }) => tier === 'quick')
  for (const option of isQuick ? ['--local'] : ['--local', '--any-course'])
    if ((await run(process.execPath, [path.join(ROOT, 'tools/build.ts'), option])) !== 0)
      throw new Error('The tests cannot run without the build.')
  if (!isQuick || jobs.some(({ runner }) => runner === 'browser')) process.env['CHROMIUM_PATH'] = ensureChromium()
}

/** Builds, then runs and records the jobs, with a line for each. Returns those for which there was no time as `left`. */
export async function runJobs(
  jobs: Job[],
  { inputs, records, workers = WORKERS, deadline = Infinity }: Options,
): Promise<{ outcomes: Outcome[]; left: Job[] }> {
  const interrupt = new AbortController()
  for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => interrupt.abort())
  const tools = new Queue(jobs.filter(({ runner }) => runner === 'tools'))
  const tests = new Queue(jobs.filter(({ runner }) => runner !== 'tools'))
  const outcomes: Outcome[] = []
  const secondsLeft = (): number => (deadline - Date.now()) / 1000

  function report(job: Job, outcome: Outcome, seconds: number): void {
    const { passed, failed, skipped } = outcome
    const count = `${outcomes.push(outcome)}/${jobs.length}`.padStart(7)
    const minutes = Math.round(Math.min(tests.secondsToGo / workers, secondsLeft()) / 60)
    const more = failed > 0 ? `; see ${path.relative(ROOT, logOf(job))}` : minutes > 0 ? `; ${minutes} min to go` : ''
    console.log(
      `${count} ${failed > 0 ? '✗' : '✓'} ${job.name}: ${summary(outcome, skipped.length)} in ${seconds} s${more}`,
    )
    const changed = inputs.changedInput(job)
    if (changed !== undefined) console.log(`          Not recorded, because ${changed} has changed during the run.`)
    else records.write(job, { inputs: inputs.digestOf(job), passed, failed, skipped, seconds, ended: Date.now() })
  }

  async function work(queue: Queue, worker: number): Promise<void> {
    for (let job = queue.take(secondsLeft()); job; job = queue.take(secondsLeft())) {
      const started = performance.now()
      const outcome = await runJob(job, worker, interrupt.signal)
      if (interrupt.signal.aborted) return
      const seconds = Math.ceil((performance.now() - started) / 1000)
      queue.finish(job, seconds)
      report(job, outcome, seconds)
    }
  }

  // The tools need no build, and the first set-up leaves a core idle.
  await Promise.all([
    work(tools, 0),
    build(jobs).then(() => Promise.all(Array.from({ length: workers }, (_, worker) => work(tests, worker)))),
  ])
  if (interrupt.signal.aborted) throw new Error('Interrupted. `npm run test:all` continues with what has not passed.')
  return { outcomes, left: tests.waiting }
}

/** Prints the skipped and the failed tests, then the count, and sets the exit code. */
export function conclude(outcomes: Outcome[]): void {
  const skipped = [...new Set(outcomes.flatMap((outcome) => outcome.skipped))]
  if (skipped.length > 0)
    console.log(`\nSkipped (docs/contributing/TESTING.md lists what they need):\n  ${skipped.join('\n  ')}`)
  const failures = outcomes.flatMap((outcome) => outcome.failures)
  if (failures.length > 0) console.log(`\nFailed:\n${failures.join('\n')}`)
  const counts = outcomes.reduce(add, { passed: 0, failed: 0 })
  console.log(`\n${summary(counts, skipped.length)}`)
  process.exitCode = counts.failed === 0 ? 0 : 1
}
