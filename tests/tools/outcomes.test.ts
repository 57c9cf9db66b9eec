import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { ROOT } from '../../src/node/system/paths.ts'
import { outcomesOf } from '../../tools/testing/outcomes.ts'
import { durationText, slowestText } from '../../tools/testing/print.ts'
import { readReport, type TestResult } from '../../tools/testing/reports.ts'
import { tempFolder } from './temp.ts'
import { jobOf } from './test-project.ts'

const [a, b] = [jobOf('a'), jobOf('b')]
const resultOf = (file: string, name: string, status: TestResult['status'], more = {}): TestResult => ({
  ...{ file, name, status, seconds: 0, message: '' },
  ...more,
})
const good = resultOf(a.file, 'good', 'passed')

describe('the results of a process', () => {
  it('give each job its own failures with what they said', () => {
    const message = '\u001b[31mError: 1 is not 2\u001b[39m\n\n    at a.test.ts:3'
    const results = [
      good,
      resultOf(a.file, 'a bad one', 'failed', { message }),
      resultOf(b.file, '', 'failed', { message: 'does not load' }),
    ]
    expect(outcomesOf([a, b], results, { crash: 'exit code 1' })).toMatchObject([
      {
        passed: 1,
        failed: 1,
        failures: [`  ${a.file} › a bad one\n      Error: 1 is not 2\n          at a.test.ts:3`],
      },
      { passed: 0, failed: 1, failures: [`  ${b.file}\n      does not load`] },
    ])
  })

  it('never call a crash, an error outside the tests, or a job without tests a success', () => {
    expect(outcomesOf([a, b], [good], { crash: 'killed' })).toMatchObject([{ failed: 1 }, { failed: 1 }])
    expect(outcomesOf([a], [good, resultOf('', '', 'failed')])).toMatchObject([{ failed: 1 }])
    expect(outcomesOf([a, b], [good])).toMatchObject([
      { failed: 0 },
      { failures: [expect.stringContaining('It has no tests')] },
    ])
  })

  it('keep the failures of a process that ran out of time, and add none', () => {
    const results = [good, resultOf(a.file, 'bad', 'failed')]
    expect(outcomesOf([a, b], results, { wasStopped: true })).toMatchObject([
      { passed: 1, failed: 1 },
      { passed: 0, failed: 0 },
    ])
  })

  it('list the tests that skip themselves or are in no batch, but not those of another batch', () => {
    const results = ['hops', 'host-hops', 'forgotten'].map((name) => resultOf(a.file, name, 'skipped'))
    const hops = { ...a, batch: { own: 'hops', all: ['hops', 'host-hops'] } }
    expect(outcomesOf([hops], results)[0]!.skipped).toEqual([`${a.file} › hops`, `${a.file} › forgotten`])
  })

  it('show the slowest jobs', () => {
    const results = [a, b, b].map(({ file }) => resultOf(file, 'good', 'passed', { seconds: 2.5 }))
    expect(slowestText(outcomesOf([a, b], results), 1)).toBe('The slowest jobs:\n     5.0 s  b')
  })
})

describe('the reporter of', () => {
  /** Runs a real runner on these files. Returns a line for each result, with the start of its message. */
  function report(files: Record<string, string>, ...args: string[]): string[] {
    const cwd = tempFolder({ ...files, report: '' })
    fs.symlinkSync(path.join(ROOT, 'node_modules'), path.join(cwd, 'node_modules'), 'junction')
    spawnSync(process.execPath, args, { cwd, env: { ...process.env, TEST_REPORT: 'report' } })
    return readReport(path.join(cwd, 'report'))
      .map(({ file, name, status, message }) => [path.basename(file), name, status, message.split('\n')[0]].join('|'))
      .sort()
  }
  const reporter = (name: string): string => `--reporter=${path.join(ROOT, `tools/testing/${name}-reporter.ts`)}`

  it('Vitest has each test, and the errors of hooks, of files and of neither', () => {
    const files = {
      'a.test.js': `it('good', () => void Promise.reject(new Error('unhandled')))
        it('bad', () => { throw new Error('wrong') })
        describe('suite', () => {
          beforeAll(() => { throw new Error('hook') })
          it('blocked', () => {})
        })`,
      'b.test.js': `throw new Error('does not load')`,
    }
    expect(report(files, 'node_modules/vitest/vitest.mjs', 'run', '--globals', reporter('vitest'))).toEqual([
      'a.test.js|bad|failed|Error: wrong',
      'a.test.js|good|passed|',
      'a.test.js|suite > blocked|skipped|',
      'a.test.js||failed|Error: hook',
      'b.test.js||failed|Error: does not load',
      '||failed|Error: unhandled',
    ])
  })

  it('Playwright has each test, why it was skipped, and a file that does not load', () => {
    const command = ['node_modules/@playwright/test/cli.js', 'test', reporter('playwright')]
    const spec = `const { test } = require('@playwright/test')
      test('good', () => {})
      test('other', () => test.skip(true, 'no Firefox'))
      test('bad', () => { throw new Error('wrong') })`
    expect(report({ 'a.spec.js': spec }, ...command)).toEqual([
      'a.spec.js|bad|failed|Error: wrong',
      'a.spec.js|good|passed|',
      'a.spec.js|other|skipped|no Firefox',
    ])
    expect(report({ 'a.spec.js': `throw new Error('broken')` }, ...command)).toContain('||failed|Error: broken')
  })
})

it('a quick run that exceeds its budget says what to do', () => {
  expect(durationText(299.9)).toBe('The quick tests took 4 min 59 s.')
  expect(durationText(301)).toMatch(/took 5 min 1 s, and should take 5 min.*quick\.ts/)
})
