import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { ROOT } from '../../src/cli/system/paths.ts'
import { readArguments } from '../../tools/testing/arguments.ts'
import { before } from '../../tools/testing/change.ts'
import { failuresIn } from '../../tools/testing/failures.ts'
import { sharingAProcess } from '../../tools/testing/isolation.ts'
import { inOrder, isAffected } from '../../tools/testing/order.ts'
import { filesOf, matches, quickFiles, runnerOf, suiteOf, testFiles } from '../../tools/testing/places.ts'
import { durationText, slowest, slowestText } from '../../tools/testing/slowest.ts'
import { QUICK, SUITES, type Suite } from '../../tools/testing/suites.ts'

describe('the test files of the tree', () => {
  it('are each run by somebody: the quick run or one suite', () => {
    expect(testFiles().filter((file) => runnerOf(file) === null)).toEqual([])
    const run = [...quickFiles('node'), ...quickFiles('browser'), ...SUITES.flatMap(filesOf)]
    expect(run.toSorted()).toEqual(testFiles())
  })

  it('are there, where the table names them', () => {
    const files = testFiles()
    const named = [...QUICK, ...SUITES.flatMap((suite) => suite.files)]
    expect(named.filter((pattern) => !files.some((file) => matches(pattern, file)))).toEqual([])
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

describe('the order of the suites', () => {
  const suites: Suite[] = ['a', 'b', 'c', 'd', 'e'].map((name) => ({
    name,
    files: [`tests/${name}.test.ts`],
    dependsOn: [`src/${name}`],
  }))
  const names = (commit: string, files: string[] | null) => inOrder(suites, { commit, files }).map(({ name }) => name)

  it('begins with what the change can affect', () => {
    expect(names('1', ['README.md', 'src/d/x.ts', 'tests/b.test.ts']).slice(0, 2).toSorted()).toEqual(['b', 'd'])
    expect(isAffected(suites[0]!, ['src/another/a.ts', 'src/ab/x.ts'])).toBe(false)
    expect(isAffected(suites[0]!, null)).toBe(true)
  })

  it('changes with the commit, so that each gets its turn', () => {
    expect(names('1', [])).toEqual(names('1', []))
    const first = new Set(Array.from({ length: 40 }, (_, i) => names(`commit ${i}`, [])[0]))
    expect([...first].toSorted()).toEqual(['a', 'b', 'c', 'd', 'e'])
  })
})

describe('the change', () => {
  const hours = (...ages: number[]) => ages.map((age, i) => ({ id: `commit ${i}`, at: 1_000_000 - age * 3600 }))

  it('is all that landed since a pause that is longer than a working day has', () => {
    expect(before(hours(0, 1, 1, 5.5, 12, 13))).toBe('commit 4')
    expect(before(hours(0, 30))).toBe('commit 1')
  })

  it('is everything where the history ends before such a pause', () => {
    expect([before(hours(0, 1)), before(hours(0)), before([])]).toEqual([null, null, null])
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
    expect(readArguments(args, SUITES, ofNpm)).toEqual({ minutes: 60, names: [] })
    expect(readArguments([...args, one!, two!], SUITES, ofNpm)).toEqual({ minutes: 60, names: [one, two] })
  })

  it('runs all without a limit, and refuses what it does not know', () => {
    expect(readArguments([], SUITES, undefined)).toEqual({ minutes: Infinity, names: [] })
    expect(() => readArguments(['nothing'], SUITES, undefined)).toThrow('There is no suite nothing. The suites: ')
    expect(() => readArguments(['--minutes', 'ten'], SUITES, undefined)).toThrow('--minutes ten: give a number')
    expect(() => readArguments([], SUITES, 'true')).toThrow('give a number')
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
  }
  const tests = Object.keys(files).filter((file) => file.endsWith('.test.ts'))
  expect(sharingAProcess(tests, (file) => files[file] ?? '')).toEqual(['tests/plain.test.ts'])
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
