import fs from 'node:fs'
import path from 'node:path'
import { ROOT } from '../../src/node/system/paths.ts'

/** One test of either runner. A failure outside the tests has no name, and one outside all files no file either. */
export interface TestResult {
  /** Relative to the project's root. */
  file: string
  name: string
  status: 'passed' | 'failed' | 'skipped'
  seconds: number
  /** Why it failed or was skipped. */
  message: string
}

let previous = performance.now()

/**
 * Adds a result to the report of this process at once. The runners' own reports are written at the end, so a process
 * that is stopped would lose its failures. Tests run one after another, so the time since the previous result includes
 * imports and hooks.
 */
export function addResult(absolute: string, name: string, status: TestResult['status'], message = ''): void {
  const file = absolute && path.relative(ROOT, absolute).replaceAll('\\', '/')
  const result: TestResult = { file, name, status, message, seconds: 0 }
  if (status !== 'skipped') [result.seconds, previous] = [(performance.now() - previous) / 1000, performance.now()]
  fs.appendFileSync(process.env['TEST_REPORT']!, `${JSON.stringify(result)}\n`)
}

export const messageOf = (errors: readonly { message?: string; stack?: string }[] = []): string =>
  errors.map(({ message, stack }) => stack || message).join('\n')

/** The last line may be incomplete. */
export const readReport = (file: string): TestResult[] =>
  fs
    .readFileSync(file, 'utf8')
    .split('\n')
    .slice(0, -1)
    .map((line) => JSON.parse(line) as TestResult)
