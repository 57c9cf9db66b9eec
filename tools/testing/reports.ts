import path from 'node:path'
import { ROOT } from '../../src/node/system/paths.ts'

/** The parts of the runners' reports that are used here. */
export interface Report {
  /** Vitest's report */
  testResults?: {
    name: string
    endTime?: number
    status?: string
    message?: string
    assertionResults?: { status: string; fullName: string; duration?: number; failureMessages?: string[] | null }[]
  }[]
  startTime?: number
  /** Playwright's report */
  suites?: PlaywrightSuite[]
  errors?: { message?: string }[]
}

interface PlaywrightSuite {
  file: string
  title?: string
  specs?: { title: string; tests: PlaywrightTest[] }[]
  suites?: PlaywrightSuite[]
}
interface PlaywrightTest {
  status?: string
  annotations?: { description?: string }[]
  results: { duration?: number; errors?: { message?: string }[] }[]
}

/** One test of either runner. A file that fails outside its tests has a result without a name. */
export interface TestResult {
  /** Relative to the project's root. */
  file: string
  name: string
  status: 'passed' | 'failed' | 'skipped'
  seconds: number
  /** Why it failed or was skipped. */
  message: string
}

export const resultsIn = (report: Report): TestResult[] => [...ofVitest(report), ...ofPlaywright(report.suites ?? [])]

/** Files run one after another, so the time since the previous one ended includes a file's imports and hooks. */
function ofVitest({ testResults = [], startTime }: Report): TestResult[] {
  const files = testResults.toSorted((a, b) => (a.endTime ?? 0) - (b.endTime ?? 0))
  return files.flatMap(({ name: absolute, status, message = '', endTime, assertionResults: tests = [] }, i) => {
    const file = path.relative(ROOT, absolute).replaceAll('\\', '/')
    const ran = tests.filter((test) => test.status === 'passed' || test.status === 'failed')
    const elapsed = (endTime ?? 0) - (files[i - 1]?.endTime ?? startTime ?? 0)
    const overhead = Math.max(0, elapsed - ran.reduce((sum, { duration = 0 }) => sum + duration, 0))
    const results = tests.map((test): TestResult => ({
      file,
      name: test.fullName,
      status: test.status === 'passed' || test.status === 'failed' ? test.status : 'skipped',
      seconds: ran.includes(test) ? ((test.duration ?? 0) + overhead / ran.length) / 1000 : 0,
      message: test.failureMessages?.[0] ?? '',
    }))
    const isBroken = status === 'failed' && (message !== '' || results.every((test) => test.status !== 'failed'))
    return isBroken ? [...results, { file, name: '', status: 'failed', seconds: 0, message }] : results
  })
}

const STATUSES: Record<string, TestResult['status']> = { expected: 'passed', skipped: 'skipped' }

/** A test that passes only on a retry has failed. */
const ofPlaywright = (suites: PlaywrightSuite[]): TestResult[] =>
  suites.flatMap(({ file, specs = [], suites: inner = [] }) => [
    ...specs.flatMap(({ title, tests }) =>
      tests.map(({ status = '', annotations = [], results }) => ({
        file: `tests/browser/${file}`,
        name: title,
        status: STATUSES[status] ?? 'failed',
        seconds: results.reduce((sum, { duration = 0 }) => sum + duration, 0) / 1000,
        // After a timeout, only the second error says what the test was waiting for.
        message:
          results.flatMap(({ errors = [] }) => errors.flatMap(({ message }) => message ?? [])).join('\n') ||
          annotations.flatMap(({ description }) => description ?? []).join(': '),
      })),
    ),
    ...ofPlaywright(inner),
  ])
