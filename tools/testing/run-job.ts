import { spawn } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { CACHE, ROOT } from '../../src/node/system/paths.ts'
import { add, oneCheck, playwrightCounts, vitestCounts, type Counts } from './counts.ts'
import { entry, failuresIn, LINES } from './failures.ts'
import { batchPattern, fileNameOf, type Job } from './jobs.ts'
import type { Report } from './reports.ts'
import { skipsIn } from './skips.ts'

const LOGS = path.join(CACHE, 'test')
/** A job takes a few minutes. On a slow and busy machine it may take several times as long. */
const LIMIT_MINUTES = 25
const GRACE_MS = 10_000
const FIRST_PORT = Number(process.env['TEST_PORT'] ?? 4273)

export interface Outcome extends Counts {
  failures: string[]
  skipped: string[]
  report: Report
}

type Run = (args: string[], env: Record<string, string>) => Promise<number>

/** The file with everything that a job has printed. */
export const logOf = (job: Job): string => path.join(LOGS, `${fileNameOf(job)}.log`)

/** Runs a job. `worker` distinguishes it from those that run beside it. */
export async function runJob(job: Job, worker: number, interrupted: AbortSignal): Promise<Outcome> {
  fs.mkdirSync(LOGS, { recursive: true })
  fs.writeFileSync(logOf(job), '')
  const timeout = AbortSignal.timeout(LIMIT_MINUTES * 60_000)
  const run: Run = (args, env) => runScript(args, env, logOf(job), AbortSignal.any([interrupted, timeout]))
  const outcome = await (job.runner === 'tools' ? runTools(job, run) : runTests(job, worker, run))
  if (timeout.aborted) outcome.failures.push(entry(job.name, '', `It was stopped after ${LIMIT_MINUTES} minutes.`))
  return outcome
}

async function runTools(job: Job, run: Run): Promise<Outcome> {
  let counts: Counts = { passed: 0, failed: 0 }
  const failures: string[] = []
  for (const script of job.files) {
    // With a PATH, pyright would find this machine's Python and read its packages.
    const code = await run(script.split(' '), { PATH: '' })
    counts = add(counts, oneCheck(code))
    if (code !== 0) failures.push(entry(script, '', endOfLog(job)))
  }
  return { ...counts, failures, skipped: [], report: {} }
}

async function runTests(job: Job, worker: number, run: Run): Promise<Outcome> {
  const file = path.join(LOGS, `${fileNameOf(job)}.json`)
  fs.rmSync(file, { force: true })
  const isNode = job.runner === 'node'
  const command = isNode
    ? [
        'node_modules/vitest/vitest.mjs',
        'run',
        '--maxWorkers=1',
        '--fsModuleCache',
        '--reporter=verbose',
        '--reporter=json',
        `--outputFile.json=${file}`,
      ]
    : ['node_modules/@playwright/test/cli.js', 'test', `--output=test-results/${fileNameOf(job)}`]
  const filter = job.batch ? [isNode ? '-t' : '-g', batchPattern(job.batch.own).source] : []
  const code = await run([...command, ...job.files, ...filter], {
    // With this, both runners refuse `.only`, which would leave the other tests out.
    CI: 'true',
    ...(isNode ? { NO_COLOR: '1' } : {}),
    PLAYWRIGHT_REPORT: file,
    TEST_PORT: String(FIRST_PORT + worker),
    // The set-up has just bundled it, and it starts much faster than the sources.
    TEST_COMMAND: path.join(CACHE, 'command/main.js'),
  })
  const counts = (isNode ? vitestCounts : playwrightCounts)(file, code)
  const report = readReport(file)
  const outcome = { ...counts, failures: failuresIn([report]), skipped: skipsIn(report, job.batch), report }
  if (counts.passed + counts.failed + outcome.skipped.length === 0)
    return { ...outcome, failed: 1, failures: [entry(job.name, '', 'It has no tests. See tools/testing/suites.ts.')] }
  if (counts.failed > outcome.failures.length) outcome.failures.push(entry(job.name, '', endOfLog(job)))
  return outcome
}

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
    child.kill('SIGINT')
    setTimeout(() => child.kill('SIGKILL'), GRACE_MS).unref()
  }
  stop.addEventListener('abort', end)
  return new Promise<number>((resolve) => {
    child.on('error', () => resolve(1))
    child.on('close', (code) => resolve(stop.aborted ? 1 : (code ?? 1)))
  }).finally(() => stop.removeEventListener('abort', end))
}

/** Vitest's report omits errors that belong to no test, so this starts at those if there are any. */
function endOfLog(job: Job): string {
  const lines = fs.readFileSync(logOf(job), 'utf8').split('\n').filter(Boolean)
  const start = lines.findIndex((line) => /⎯.* (Unhandled Errors|Failed Suites)/.test(line))
  return lines.slice(start === -1 ? -LINES : start).join('\n')
}

/** A runner that was stopped may leave an incomplete report, or none. */
function readReport(file: string): Report {
  try {
    return JSON.parse(fs.readFileSync(file, 'utf8')) as Report
  } catch {
    return {}
  }
}
