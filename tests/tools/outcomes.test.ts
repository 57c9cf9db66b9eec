import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { ROOT } from '../../src/node/system/paths.ts'
import { add, summary } from '../../tools/testing/counts.ts'
import { outcomesOf } from '../../tools/testing/outcomes.ts'
import { durationText, slowestText } from '../../tools/testing/print.ts'
import { jobOf } from './test-project.ts'

const [a, b] = [jobOf('a'), jobOf('b')]
const page = jobOf('page', { runner: 'browser', file: 'tests/browser/c.spec.ts' })
const nameOf = ({ file }: { file: string }): string => path.join(ROOT, file)
const spec = (title: string, status: string, more: object = {}) => ({
  title,
  tests: [{ status, results: [], ...more }],
})

describe("the runners' reports", () => {
  it('give each job its own failures with what they said, broken files included', () => {
    const message = '\u001b[31mError: 1 is not 2\u001b[39m\n\n    at a.test.ts:3'
    const assertionResults = [
      { status: 'passed', fullName: 'good' },
      { status: 'failed', fullName: 'a bad one', failureMessages: [message] },
    ]
    const testResults = [
      { name: nameOf(a), status: 'failed', assertionResults },
      { name: nameOf(b), status: 'failed', message: 'does not load', assertionResults: [] },
    ]
    expect(outcomesOf([a, b], { testResults }, 'exit code 1')).toMatchObject([
      {
        passed: 1,
        failed: 1,
        failures: [`  ${a.file} › a bad one\n      Error: 1 is not 2\n          at a.test.ts:3`],
      },
      { passed: 0, failed: 1, failures: [`  ${b.file}\n      does not load`] },
    ])
  })

  it('count a flaky test and an error outside the tests as failures in the browser', () => {
    const late = spec('late', 'unexpected', {
      results: [{ errors: [{ message: 'Timeout' }, { message: 'waiting for Run' }] }],
    })
    const inner = { file: 'c.spec.ts', specs: [late, spec('second try', 'flaky')] }
    const suites = [{ file: 'c.spec.ts', specs: [spec('fine', 'expected')], suites: [inner] }]
    const [outcome] = outcomesOf([page], { suites, errors: [{ message: 'no server' }] }, 'exit code 1')
    expect(outcome).toMatchObject({ passed: 1, failed: 3 })
    expect(outcome!.failures[0]).toBe('  tests/browser/c.spec.ts › late\n      Timeout\n      waiting for Run')
  })

  it('never call a crash, or a job without tests, a success', () => {
    const testResults = [{ name: nameOf(a), assertionResults: [{ status: 'passed', fullName: 'good' }] }]
    expect(summary(outcomesOf([a, b], {}, 'killed').reduce(add, { passed: 0, failed: 0 }))).toBe('0 passed, 2 failed')
    expect(outcomesOf([a], { testResults }, 'Unhandled Errors')).toMatchObject([{ failed: 1 }])
    expect(outcomesOf([a, b], { testResults }, undefined)).toMatchObject([
      { failed: 0 },
      { failures: [expect.stringContaining('It has no tests')] },
    ])
  })

  it('list the tests that skip themselves or are in no batch, but not those of another batch', () => {
    const assertionResults = ['hops', 'host-hops', 'forgotten'].map((fullName) => ({ fullName, status: 'skipped' }))
    const hops = { ...a, batch: { own: 'hops', all: ['hops', 'host-hops'] } }
    expect(outcomesOf([hops], { testResults: [{ name: nameOf(a), assertionResults }] }, undefined)[0]!.skipped).toEqual(
      [`${a.file} › hops`, `${a.file} › forgotten`],
    )
    const specs = [spec('hashes', 'skipped', { annotations: [{ description: 'no Firefox' }] })]
    expect(outcomesOf([page], { suites: [{ file: 'c.spec.ts', specs }] }, undefined)[0]!.skipped).toEqual([
      'tests/browser/c.spec.ts › hashes: no Firefox',
    ])
  })

  it('show the slowest jobs, with the time that their imports take', () => {
    const assertionResults = [{ status: 'passed', fullName: 'good', duration: 100 }]
    const testResults = [
      { name: nameOf(b), endTime: 4000, assertionResults },
      { name: nameOf(a), endTime: 3500, assertionResults },
    ]
    const specs = [1000, 4000].map((duration) => spec('test', 'expected', { results: [{ duration }] }))
    const report = { startTime: 1000, testResults, suites: [{ file: 'c.spec.ts', specs }] }
    expect(slowestText(outcomesOf([a, b, page], report, undefined), 2)).toBe(
      'The slowest jobs:\n     5.0 s  page\n     2.5 s  a',
    )
  })
})

it('a quick run that exceeds its budget says what to do', () => {
  expect(durationText(299.9)).toBe('The quick tests took 4 min 59 s.')
  expect(durationText(301)).toMatch(/took 5 min 1 s, and should take 5 min.*--save/)
})
