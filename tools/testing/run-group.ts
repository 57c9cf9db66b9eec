import { spawn } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { CACHE, ROOT } from '../../src/node/system/paths.ts'
import { batchPattern, fileNameOf, type Job } from './jobs.ts'
import { entry, LINES, outcomesOf, type Outcome } from './outcomes.ts'
import type { DueJob } from './plan.ts'
import type { Report } from './reports.ts'

const LOGS = path.join(CACHE, 'test')
/** A process takes a few minutes. On a slow and busy machine it may take several times as long. */
const LIMIT_MINUTES = 25
const GRACE_MS = 10_000

/** The file with everything that a group has printed. It is named after the first job. */
export const logOf = (group: Job[]): string => path.join(LOGS, `${fileNameOf(group[0]!)}.log`)

/** Returns the files that each test file of a group has opened (tests/trace-reads.ts). */
export function readsOf(group: Job[]): Map<string, string[]> {
  const lines = fs.readFileSync(logOf(group).replace(/log$/, 'reads'), 'utf8').split('\n')
  const byTest = Map.groupBy(lines.filter(Boolean), (line) => line.split('\t')[0]!)
  return new Map([...byTest].map(([test, own]) => [test, own.map((line) => line.slice(test.length + 1))]))
}

/** Runs jobs of one kind in one process. */
export async function runGroup(group: DueJob[], interrupted: AbortSignal): Promise<Outcome[]> {
  const [job, log] = [group[0]!, logOf(group)]
  const [report, reads] = [log.replace(/log$/, 'json'), log.replace(/log$/, 'reads')]
  fs.mkdirSync(LOGS, { recursive: true })
  for (const file of [log, reads]) fs.writeFileSync(file, '')
  fs.rmSync(report, { force: true })
  const timeout = AbortSignal.timeout(LIMIT_MINUTES * 60_000)
  const stop = AbortSignal.any([interrupted, timeout])
  const started = performance.now()
  const code =
    job.runner === 'tools'
      ? // With a PATH, pyright would find this machine's Python and read its packages.
        await runScript(job.file.split(' '), { PATH: '' }, log, stop)
      : await runScript(commandFor(group, report), environmentFor(job, { report, reads }), log, stop)
  const crash = timeout.aborted ? `It was stopped after ${LIMIT_MINUTES} minutes.` : code === 0 ? undefined : endOf(log)
  if (job.runner !== 'tools') return outcomesOf(group, readReport(report), crash)
  // A tool counts as one test.
  const failures = crash === undefined ? [] : [entry(job.file, '', crash)]
  const seconds = (performance.now() - started) / 1000
  return [{ job, passed: 1 - failures.length, failed: failures.length, failures, skipped: [], seconds }]
}

function commandFor(group: Job[], report: string): string[] {
  const job = group[0]!
  const files = new Set(group.map(({ file }) => file))
  const batches = job.batch && batchPattern(...group.map(({ batch }) => batch!.own)).source
  if (job.runner === 'browser') {
    const command = ['node_modules/@playwright/test/cli.js', 'test', `--output=test-results/${fileNameOf(job)}`]
    return [...command, ...files, ...(batches ? ['-g', batches] : [])]
  }
  const command = ['node_modules/vitest/vitest.mjs', 'run', '--maxWorkers=1', '--fsModuleCache']
  const reporters = ['--reporter=verbose', '--reporter=json', `--outputFile.json=${report}`]
  return [...command, ...reporters, ...files, ...(batches ? ['-t', batches] : [])]
}

const environmentFor = (
  job: DueJob,
  { report, reads }: Record<'report' | 'reads', string>,
): Record<string, string> => ({
  // With this, both runners refuse `.only`, which would leave the other tests out.
  CI: 'true',
  ...(job.runner === 'node' && { NO_COLOR: '1', TEST_READS: reads }),
  PLAYWRIGHT_REPORT: report,
  TEST_BRIEF: job.isBrief ? '1' : '',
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

/** Vitest's report omits errors that belong to no test, so this starts at those if there are any. */
function endOf(log: string): string {
  const lines = fs.readFileSync(log, 'utf8').split('\n').filter(Boolean)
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
