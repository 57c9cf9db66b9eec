import type { Reporter, TestCase, TestError, TestResult } from '@playwright/test/reporter'
import { addResult, messageOf } from './reports.ts'

export default class implements Reporter {
  onTestEnd(test: TestCase, { status, errors }: TestResult): void {
    // A helper may declare the test, so its own location may not be in the spec.
    let suite = test.parent
    while (suite.type !== 'file') suite = suite.parent!
    const ended = status === 'skipped' ? status : status === test.expectedStatus ? 'passed' : 'failed'
    // After a timeout, only the second error says what the test was waiting for.
    const message = messageOf(errors) || test.annotations.flatMap(({ description }) => description ?? []).join(': ')
    addResult(suite.location!.file, test.title, ended, message)
  }

  onError(error: TestError): void {
    addResult('', '', 'failed', messageOf([error]))
  }
}
