import { spawn } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { CACHE, ROOT } from '../../src/node/system/paths.ts'
import { batchPattern, fileNameOf, type Job } from './jobs.ts'
import { entry, LINES, outcomesOf, type Outcome } from './outcomes.ts'
import { readReport, type TestResult } from './reports.ts'

const LOGS = path.join(CACHE, 'test')
/** The longest job takes about 20 minutes, and several times that on a slow and busy machine. */
const LIMIT_MINUTES = 60
const GRACE_MS = 10_000

/** The file with everything that a group has printed. It is named after the first job. */
export const logOf = (group: Job[]): string => path.join(LOGS, `${fileNameOf(group[0]!)}.log`)

/** Runs jobs of one kind in one process. If it is stopped, the outcomes are those of the tests that had ended. */
export async function runGroup(group: Job[], stop: AbortSignal): Promise<Outcome[]> {
  const [job, log] = [group[0]!, logOf(group)]
  const report = log.replace(/log$/, 'jsonl')
  fs.mkdirSync(LOGS, { recursive: true })
  for (const file of [log, report]) fs.writeFileSync(file, '')
  // Stopping makes the running test fail, so the report is read before that.
  let early: TestResult[] | undefined
  const readEarly = (): void => void (early = readReport(report))
  stop.addEventListener('abort', readEarly)
  const timeout = AbortSignal.timeout(LIMIT_MINUTES * 60_000)
  const started = performance.now()
  // With a PATH, pyright would find this machine's Python and read its packages.
  const [args, env] =
    job.runner === 'tools' ? [job.file.split(' '), { PATH: '' }] : [commandFor(group), environmentFor(job, report)]
  const code = await runScript(args, env, log, AbortSignal.any([stop, timeout]))
  stop.removeEventListener('abort', readEarly)
  if (early) return outcomesOf(group, early, { wasStopped: true })
  const crash = timeout.aborted ? `It was stopped after ${LIMIT_MINUTES} minutes.` : code === 0 ? undefined : endOf(log)
  if (job.runner !== 'tools') return outcomesOf(group, readReport(report), { crash })
  // A tool counts as one test.
  const failures = crash === undefined ? [] : [entry(job.file, '', crash)]
  const seconds = (performance.now() - started) / 1000
  return [{ job, passed: 1 - failures.length, failed: failures.length, failures, skipped: [], seconds }]
}

function commandFor(group: Job[]): string[] {
  const job = group[0]!
  const files = new Set(group.map(({ file }) => file))
  const batches = job.batch && batchPattern(...group.map(({ batch }) => batch!.own)).source
  if (job.runner === 'browser') {
    const command = ['node_modules/@playwright/test/cli.js', 'test', `--output=test-results/${fileNameOf(job)}`]
    const reporters = '--reporter=list,./tools/testing/playwright-reporter.ts'
    return [...command, reporters, ...files, ...(batches ? ['-g', batches] : [])]
  }
  const command = ['node_modules/vitest/vitest.mjs', 'run', '--maxWorkers=1', '--fsModuleCache']
  const reporters = ['--reporter=verbose', '--reporter=./tools/testing/vitest-reporter.ts']
  return [...command, ...reporters, ...files, ...(batches ? ['-t', batches] : [])]
}

const environmentFor = (job: Job, report: string): Record<string, string> => ({
  // With this, both runners refuse `.only`, which would leave the other tests out.
  CI: 'true',
  ...(job.runner === 'node' && { NO_COLOR: '1' }),
  TEST_REPORT: report,
  // The set-up has just bundled it, and it starts much faster than the sources.
  TEST_COMMAND: path.join(CACHE, 'command/main.js'),
})

/** Returns the exit code. A script that was stopped has failed. */
function runScript(args: string[], env: Record<string, string>, log: string, stop: AbortSignal): Promise<number> {
  if (stop.aborted) return Promise.resolve(1)
  const output = fs.openSync(log, 'a')
  const child = spawn(process.execPath, args, {
    cwd: ROOT,
    stdio: ['ignore', output, output],
    env: { ...process.env, ...env },
  })
  fs.closeSync(output)
  // On SIGINT, the runners end the processes that they have started. On SIGTERM, they leave them running.
  const end = (): void => {
    // Windows has no signals, and would end only the runner itself.
    if (process.platform === 'win32') spawn('taskkill', ['/pid', String(child.pid), '/T', '/F'], { stdio: 'ignore' })
    else child.kill('SIGINT')
    setTimeout(() => child.kill('SIGKILL'), GRACE_MS).unref()
  }
  stop.addEventListener('abort', end)
  return new Promise<number>((resolve) => {
    child.on('error', () => resolve(1))
    child.on('close', (code) => resolve(stop.aborted ? 1 : (code ?? 1)))
  }).finally(() => stop.removeEventListener('abort', end))
}

const endOf = (log: string): string => fs.readFileSync(log, 'utf8').split('\n').filter(Boolean).slice(-LINES).join('\n')
