import { DEFENCE_LIMITS, type Change, type Offers } from '../../contract/defence.ts'
import type { Lesson } from '../../contract/lesson.ts'
import { formatLabCall, quotePython } from '../../lib/python-codegen.ts'
import { toTestsAnswer, type TestsAnswer } from '../grade/learner-tests.ts'
import { runWith, type Subject } from './subject.ts'

const FILE = 'checks/test_defence.py'

/** [DF4] Runs a candidate's tests in a process that has no other file. */
export async function runOwnTests(subject: Subject, source: string, change?: Change): Promise<TestsAnswer> {
  const refuse = (problem: string): TestsAnswer => ({ problem, passed: [], failed: [] })
  if (source.length > DEFENCE_LIMITS.characters)
    return refuse(`the tests have ${source.length} characters, but the limit is ${DEFENCE_LIMITS.characters}`)
  const run = runWith(subject, change)
  const tooMany = new AbortController()
  const collected = (count: number): void => {
    if (count > DEFENCE_LIMITS.tests) tooMany.abort(count)
  }
  const verdict = await subject.runtime
    .check(
      { run, checks: { [FILE]: source }, seeds: [run.seed], callerLimit: DEFENCE_LIMITS.calls },
      { signal: tooMany.signal, collected, result() {}, log() {} },
      subject.world,
    )
    .catch((error: unknown) => {
      if (!tooMany.signal.aborted) throw error
    })
  const count: unknown = tooMany.signal.reason ?? verdict?.results.length
  if (!verdict || Number(count) > DEFENCE_LIMITS.tests)
    return refuse(`there are ${String(count)} tests, but the limit is ${DEFENCE_LIMITS.tests}: remove some`)
  if (verdict.error.startsWith('no checks were found')) return refuse('there are no tests: write def test_...(lab)')
  return toTestsAnswer(verdict)
}

/** Returns a file to begin with: the offered tokens, and a test that sends the lesson's first requests. */
export function writeTemplate({ requests }: Pick<Lesson, 'requests'>, { tokens }: Offers): string {
  const headerOf = (value: string): string => `{"Authorization": ${quotePython(value)}}`
  const withNames = (call: string): string =>
    tokens.reduce((text, { value }, i) => text.replace(headerOf(value), `TOKEN_${i + 1}`), call)
  const calls = requests
    .filter((request) => !JSON.stringify(request).includes('{{'))
    .slice(0, 3)
    .map((request) => `    response = ${withNames(formatLabCall(request))}`)
  const named = tokens.map(
    ({ name, value }, i) => `TOKEN_${i + 1} = ${headerOf(value)}  # ${name.replaceAll(/\s/g, ' ')}`,
  )
  return [
    `# Write up to ${DEFENCE_LIMITS.tests} tests. Each gets a fresh lab, and can call it ${DEFENCE_LIMITS.calls} times.`,
    ...(named.length === 0 ? [] : ['# The tokens are defined at the end of this file: keep those lines.']),
    '',
    '',
    'def test_behaviour(lab):',
    ...calls,
    '    # Assert what callers rely on: response.status, response.json(), response.headers.',
    ...(calls.length === 0 ? ['    pass'] : []),
    ...(named.length === 0 ? [] : ['', '', ...named]),
    '',
  ].join('\n')
}
