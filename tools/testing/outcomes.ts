import { stripVTControlCharacters } from 'node:util'
import type { Counts } from './counts.ts'
import { batchPattern, type Job } from './jobs.ts'
import type { TestResult } from './reports.ts'

/** The number of lines to show of a message. */
export const LINES = 12

/** What one job has done. */
export interface Outcome extends Counts {
  job: Job
  failures: string[]
  skipped: string[]
  seconds: number
}

/** What a run has done. Each of its jobs is in one of the lists. */
export interface RunResult {
  outcomes: Outcome[]
  /** The time limit came before their start or their end. */
  outOfTime: Job[]
  withoutChromium: Job[]
}

export const entry = (file: string, test = '', message = ''): string => {
  const lines = stripVTControlCharacters(message)
    .split('\n')
    .filter((line) => line.trim() !== '')
  return [`  ${file}${test === '' ? '' : ` › ${test}`}`, ...lines.slice(0, LINES).map((line) => `      ${line}`)].join(
    '\n',
  )
}

/** A test that is in no batch belongs to them all, so that it is reported as skipped. */
function belongsTo({ file, batch }: Job, test: TestResult): boolean {
  if (test.file !== file) return false
  return !batch || batchPattern(batch.own).test(test.name) || !batchPattern(...batch.all).test(test.name)
}

/**
 * Divides the results of one process among its jobs. `crash` describes its end if its exit code was not 0. If no test
 * explains that, every job has failed, because any of them may be the cause. If the process `wasStopped` early, a job
 * may have no results.
 */
export function outcomesOf(
  group: Job[],
  results: TestResult[],
  { crash, wasStopped = false }: { crash?: string; wasStopped?: boolean } = {},
): Outcome[] {
  const errors = results.filter(({ file }) => file === '').map(({ message }) => message)
  if (crash !== undefined && results.every(({ status }) => status !== 'failed')) errors.push(crash)
  return group.map((job) => {
    const own = results.filter((test) => belongsTo(job, test))
    const { passed = [], failed = [], skipped = [] } = Object.groupBy(own, ({ status }) => status)
    const isEmpty =
      !wasStopped &&
      errors.length === 0 &&
      !own.some(({ name }) => !job.batch || batchPattern(job.batch.own).test(name))
    const failures = [
      ...failed.map(({ file, name, message }) => entry(file, name, message)),
      ...errors.map((message) =>
        entry(group.length === 1 ? job.name : `${group[0]!.name} or a job after it`, '', message),
      ),
      ...(isEmpty && failed.length === 0 ? [entry(job.name, '', 'It has no tests. See tools/testing/jobs.ts.')] : []),
    ]
    return {
      job,
      passed: passed.length,
      failed: failures.length,
      failures,
      skipped: skipped.map(({ file, name, message }) => `${file} › ${name}${message && `: ${message}`}`),
      seconds: own.reduce((sum, { seconds }) => sum + seconds, 0),
    }
  })
}
