import type { Reporter, SerializedError, TestCase, TestModule } from 'vitest/node'
import { addResult, messageOf } from './reports.ts'

export default class implements Reporter {
  onTestCaseResult(test: TestCase): void {
    const { state, errors } = test.result()
    addResult(test.module.moduleId, test.fullName, state === 'pending' ? 'skipped' : state, messageOf(errors))
  }

  /** A file that does not load, or a hook that fails. */
  onTestModuleEnd(module: TestModule): void {
    const errors = [module, ...module.children.allSuites()].flatMap((suite) => suite.errors())
    if (errors.length > 0) addResult(module.moduleId, '', 'failed', messageOf(errors))
  }

  onTestRunEnd(_modules: readonly TestModule[], unhandled: readonly SerializedError[]): void {
    if (unhandled.length > 0) addResult('', '', 'failed', messageOf(unhandled))
  }
}
