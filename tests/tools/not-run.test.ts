import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { ensureChromium, findChromium } from '../../src/cli/browser/chromium.ts'
import type { Job } from '../../tools/testing/jobs.ts'
import type { Outcome } from '../../tools/testing/outcomes.ts'
import { conclude } from '../../tools/testing/print.ts'
import { runGroup } from '../../tools/testing/run-group.ts'
import { runJobs } from '../../tools/testing/run.ts'
import { jobOf, namesOf } from './test-project.ts'

vi.mock('../../src/cli/browser/chromium.ts')
vi.mock('../../src/node/bootstrap/run.mjs', () => ({ run: async () => 0 }))
vi.mock('../../tools/testing/run-group.ts', () => ({ runGroup: vi.fn(), logOf: () => 'log' }))

beforeEach(() => {
  vi.mocked(findChromium).mockReturnValue('chromium')
})
afterEach(() => {
  vi.restoreAllMocks()
  process.exitCode = 0
})

/** Runs the jobs one by one. In each, one test passes, unless `play` says otherwise. */
async function run(jobs: Job[], play: (job: Job, endTime: () => void) => Partial<Outcome> = () => ({})) {
  const log = vi.spyOn(console, 'log').mockImplementation(() => {})
  const time = new AbortController()
  vi.spyOn(AbortSignal, 'timeout').mockReturnValue(time.signal)
  const passed = { passed: 1, failed: 0, failures: [], skipped: [], seconds: 1 }
  vi.mocked(runGroup).mockImplementation(async (group) =>
    group.map((job) => ({ job, ...passed, ...play(job, () => time.abort()) })),
  )
  const recorded: Job[] = []
  const record = (outcomes: Outcome[]): void => void recorded.push(...outcomes.map(({ job }) => job))
  conclude(await runJobs(jobs, { workers: 1, deadline: Number.MAX_SAFE_INTEGER, record }))
  const lines = log.mock.calls.map(([line]) => String(line).trim())
  return { lines, marks: lines.flatMap((line) => /^\d+\/\d+ (. \S+):/.exec(line)?.[1] ?? []), recorded }
}

const jobs = ['a', 'b', 'c'].map((name) => jobOf(name))

it('a job that the time limit cuts short has neither passed nor failed', async () => {
  const { lines, marks, recorded } = await run(jobs, ({ name }, endTime) => (name === 'b' && endTime(), {}))
  expect([marks, namesOf(recorded), process.exitCode]).toEqual([['✓ a', '- b'], ['a'], 0])
  expect(lines.slice(-2)).toEqual(['Not run for lack of time (2 jobs): b, c', '1 passed, 0 failed'])
})

it('the time limit hides no test that had already failed', async () => {
  const { lines, marks } = await run(jobs, (_, endTime) => (endTime(), { failed: 1, failures: ['wrong'] }))
  expect([marks, process.exitCode]).toEqual([['✗ a'], 1])
  expect(lines).toContain('Not run for lack of time (2 jobs): b, c')
})

it('a job whose tests lack a program has neither passed nor failed', async () => {
  const { lines, marks } = await run([jobOf('a')], () => ({ passed: 0, skipped: ['needs PostgreSQL'] }))
  expect([marks, process.exitCode]).toEqual([['- a'], 0])
  expect(lines).toContain('Not run in full, because of the skipped tests (1 job): a')
})

it('without Chromium, the jobs that need it are not run, and the others are', async () => {
  vi.mocked(findChromium).mockReturnValue(null)
  vi.mocked(ensureChromium).mockImplementation(() => {
    throw new Error('Install Chromium.')
  })
  const { lines, marks } = await run([jobOf('page', { runner: 'browser' }), jobOf('cli/installed/school'), jobOf('a')])
  expect([marks, process.exitCode]).toEqual([['✓ a'], 0])
  expect(lines).toContain('Install Chromium.')
  expect(lines).toContain('Not run for lack of Chromium (2 jobs): page, cli/installed/school')
})
