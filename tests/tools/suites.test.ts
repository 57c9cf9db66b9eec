import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { ROOT } from '../../src/node/system/paths.ts'
import { readArguments } from '../../tools/testing/arguments.ts'
import { failuresIn } from '../../tools/testing/failures.ts'
import { byIsolation } from '../../tools/testing/isolation.ts'
import { allJobs, named } from '../../tools/testing/jobs.ts'
import { filesOf, matches, runnerOf, suiteOf, testFiles } from '../../tools/testing/places.ts'
import { durationText, slowest, slowestText } from '../../tools/testing/slowest.ts'
import { QUICK, SUITES } from '../../tools/testing/suites.ts'

describe('the test files of the tree', () => {
  it('are each run by somebody: the quick run or one suite', () => {
    expect(testFiles().filter((file) => runnerOf(file) === null)).toEqual([])
    const run = allJobs()
      .filter(({ runner, batch }) => runner !== 'tools' && batch?.own === batch?.all[0])
      .flatMap(({ files }) => files)
    expect(run.toSorted()).toEqual(testFiles())
  })

  it('are there, where the table names them', () => {
    const files = testFiles()
    const patterns = [...QUICK, ...SUITES.flatMap((suite) => suite.files)]
    expect(patterns.filter((pattern) => !files.some((file) => matches(pattern, file)))).toEqual([])
    expect(SUITES.filter((suite) => filesOf(suite).length === 0)).toEqual([])
  })

  it('find their place when they are new', () => {
    expect(suiteOf('tests/kernel/something-new.test.ts')).toBeNull()
    expect(suiteOf('tests/browser/page-something-new.spec.ts')?.name).toBe('browser-pages')
    expect([
      runnerOf('tests/kernel/x.spec.ts'),
      runnerOf('tests/browser/x.spec.ts'),
      runnerOf('tests/kernel/x.test.tsx'),
    ]).toEqual([null, 'browser', 'node'])
  })
})

describe('npm run test:all', () => {
  const [one, two] = SUITES.map(({ name }) => name)

  it.each([
    ['-- --minutes 60', ['--minutes', '60'], undefined],
    ['-- --minutes=60', ['--minutes=60'], undefined],
    ['--minutes 60', ['60'], 'true'],
    ['--minutes=60', [], '60'],
  ])('understands %s', (_how, args, ofNpm) => {
    expect(readArguments(args, { npm_config_minutes: ofNpm })).toEqual({ minutes: 60, names: [] })
    expect(readArguments([...args, one!, two!], { npm_config_minutes: ofNpm })).toEqual({
      minutes: 60,
      names: [one, two],
    })
  })

  it('runs all without a limit, and refuses what it does not know', () => {
    expect(readArguments([], {})).toEqual({ minutes: Infinity, names: [] })
    expect(() => named(allJobs(), ['nothing'])).toThrow('There is no suite nothing. The suites: ')
    expect(() => readArguments(['--minutes', 'ten'], {})).toThrow('--minutes ten: give a number')
    expect(() => readArguments([], { npm_config_minutes: 'true' })).toThrow('give a number')
    for (const shard of ['0/2', '3/2', '2']) expect(() => readArguments(['--shard', shard], {})).toThrow('--shard 2/6')
    expect(() => readArguments([], { npm_config_shard: '1/2' })).toThrow('npm run test:all -- --shard')
  })
})

it('the slowest test files are told from the reports of both runners', () => {
  const node = { testResults: [{ name: path.join(ROOT, 'tests/kernel/a.test.ts'), startTime: 1000, endTime: 3500 }] }
  const test = (duration: number) => ({ tests: [{ results: [{ duration }] }] })
  const browser = {
    suites: [{ file: 'b.spec.ts', specs: [test(1000)], suites: [{ file: 'b.spec.ts', specs: [test(4000)] }] }],
  }
  expect(slowestText([node, browser])).toBe(
    'The slowest test files:\n     5.0 s  tests/browser/b.spec.ts\n     2.5 s  tests/kernel/a.test.ts',
  )
  expect(slowest([node, browser], 1)).toHaveLength(1)
})

it('a quick run that exceeds its budget says what to do', () => {
  expect(durationText(599.9)).toBe('The quick tests took 9 min 59 s.')
  expect(durationText(601)).toMatch(/took 10 min 1 s, and should take 10 min\..*suites\.ts/)
})

it('test files share a process unless they, or something that they import, leave state behind', () => {
  const importing = (name: string, kind = ''): string => `import ${kind}{\n  x,\n} from '${name}'\n`
  const files: Record<string, string> = {
    'tests/plain.test.ts': importing('./cycle.ts') + importing('../src/process/virtual-clocks.ts', 'type '),
    'tests/cycle.ts': importing('./plain.test.ts'),
    'tests/mocks.test.ts': importing('./cycle.ts') + importing('./helper.ts'),
    'tests/helper.ts': ['vi', 'useFakeTimers()'].join('.'),
    'tests/clocks.test.ts': importing('./cycle.ts', 'type ') + importing('../src/engine.ts'),
    'src/engine.ts': "await import('./process/virtual-clocks.ts')",
    'tests/lab.test.ts': importing('./sandbox.ts'),
    'tests/mocked-lab.test.ts': importing('./sandbox.ts') + importing('./helper.ts'),
    'tests/sandbox.ts': `${importing('../src/process/virtual-clocks.ts')}installPlatform${'()'}`,
    'tests/layout.test.ts': importing('../src/page/ui/layout.ts'),
    'src/page/ui/layout.ts': "const SIDES = new Set(['left'])\nfunction place() {\n  let x = 0\n}\n",
    'tests/toast.test.ts': importing('../src/page/ui/toast.ts'),
    'src/page/ui/toast.ts': 'const timers = new Map<number, number>()\n',
  }
  const tests = Object.keys(files).filter((file) => file.endsWith('.test.ts'))
  expect(byIsolation(tests, (file) => files[file] ?? '')).toEqual({
    shared: ['tests/plain.test.ts', 'tests/layout.test.ts'],
    sandbox: ['tests/lab.test.ts'],
    isolated: ['tests/mocks.test.ts', 'tests/clocks.test.ts', 'tests/mocked-lab.test.ts', 'tests/toast.test.ts'],
  })
})

it('the tests that failed are told from the reports of both runners, with what they said', () => {
  const node = {
    testResults: [
      {
        name: path.join(ROOT, 'tests/kernel/a.test.ts'),
        status: 'failed',
        assertionResults: [
          { status: 'passed', fullName: 'good' },
          {
            status: 'failed',
            fullName: 'a bad one',
            failureMessages: ['\u001b[31mError: 1 is not 2\u001b[39m\n\n    at a.test.ts:3'],
          },
        ],
      },
      {
        name: path.join(ROOT, 'tests/kernel/b.test.ts'),
        status: 'failed',
        message: 'does not load',
        assertionResults: [],
      },
    ],
  }
  const spec = (title: string, ok: boolean) => ({
    title,
    ok,
    tests: [{ results: [{ errors: ok ? [] : [{ message: 'Timeout' }] }] }],
  })
  const browser = {
    suites: [
      { file: 'c.spec.ts', specs: [spec('fine', true)], suites: [{ file: 'c.spec.ts', specs: [spec('late', false)] }] },
    ],
  }
  expect(failuresIn([node, browser, {}])).toEqual([
    '  tests/kernel/a.test.ts › a bad one\n      Error: 1 is not 2\n          at a.test.ts:3',
    '  tests/kernel/b.test.ts\n      does not load',
    '  tests/browser/c.spec.ts › late\n      Timeout',
  ])
})
