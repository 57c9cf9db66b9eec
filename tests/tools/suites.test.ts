import fs from 'node:fs'
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { ROOT } from '../../src/node/system/paths.ts'
import { readArguments } from '../../tools/testing/arguments.ts'
import { shardsOf, totalSeconds } from '../../tools/testing/durations.ts'
import { byIsolation } from '../../tools/testing/isolation.ts'
import { allJobs, BATCHES, named } from '../../tools/testing/jobs.ts'
import { runnerOf, testFiles } from '../../tools/testing/places.ts'
import { isQuick, QUICK } from '../../tools/testing/quick.ts'
import { namesOf } from './test-project.ts'

const JOBS = allJobs()

describe('the test files of the tree', () => {
  it('are each run by one job, or by one for each batch', () => {
    const firsts = JOBS.filter(({ runner, batch }) => runner !== 'tools' && batch?.own === batch?.all[0])
    expect(firsts.map(({ file }) => file).sort()).toEqual(testFiles())
    expect(new Set(namesOf(JOBS)).size).toBe(JOBS.length)
  })

  it('are there, where the tables name them', () => {
    const quick = Object.entries(QUICK).flatMap(([folder, names]) =>
      names.split(/\s+/).map((name) => `${folder}/${name}`),
    )
    const missing = quick.filter((name) => !namesOf(JOBS).includes(name))
    expect(missing, 'Rename or remove these in tools/testing/quick.ts').toEqual([])
    expect(Object.keys(BATCHES).filter((name) => !JOBS.some((job) => job.name.startsWith(`${name}/`)))).toEqual([])
  })

  it('find their runner when they are new', () => {
    expect(
      ['kernel/x.spec.ts', 'browser/x.spec.ts', 'kernel/x.test.tsx'].map((name) => runnerOf(`tests/${name}`)),
    ).toEqual([null, 'browser', 'node'])
  })

  it('are quick when they are new, except in a folder of slow tests', () => {
    const names = ['new', 'new/new', 'kernel/new', 'kernel/determinism', 'browser/new', 'browser/journey']
    expect(names.filter(isQuick)).toEqual(['new', 'new/new', 'kernel/new', 'browser/journey'])
  })

  it('can be named by their path, a folder or a lesson, but not by a part of a word', () => {
    expect(namesOf(named(JOBS, ['tests/tools/suites.test.ts']))).toEqual(['tools/suites'])
    expect(namesOf(named(JOBS, ['tests/tools/']))).toContain('tools/suites')
    expect(namesOf(named(JOBS, ['08-capstone/02-own-design']))).toContain('browser/walk/08-capstone/02-own-design')
    expect(() => named(JOBS, ['tools/suite'])).toThrow('No job is called tools/suite')
  })
})

it('the quick tests have a journey in the browser, and some of every layer', () => {
  const quick = namesOf(JOBS.filter(({ isQuick }) => isQuick))
  const folders = [...fs.readdirSync(path.join(ROOT, 'src')), 'python', 'lessons', 'tools', 'surface', 'browser']
  expect(folders.filter((folder) => !quick.some((name) => name.startsWith(`${folder}/`)))).toEqual([])
})

it.each([1, 2, 6])('%i shards have each job once, and take about equally long', (count) => {
  const shards = shardsOf(JOBS, count)
  expect(namesOf(shards.flat()).sort()).toEqual(namesOf(JOBS).sort())
  const seconds = shards.map(totalSeconds)
  expect(Math.max(...seconds) / Math.min(...seconds)).toBeLessThan(1.1)
})

describe('npm run test:all', () => {
  const [one, two] = ['kernel', 'parity']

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
    expect(() => named(allJobs(), ['nothing'])).toThrow('No job is called nothing. Name a folder')
    expect(() => readArguments(['--minutes', 'ten'], {})).toThrow('--minutes ten: give a number')
    expect(() => readArguments([], { npm_config_minutes: 'true' })).toThrow('give a number')
    for (const shard of ['0/2', '3/2', '2']) expect(() => readArguments(['--shard', shard], {})).toThrow('--shard 2/6')
    expect(() => readArguments([], { npm_config_shard: '1/2' })).toThrow('npm run test:all -- --shard')
  })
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
    'tests/layout.test.ts': importing('../src/page/workbench/layout.ts'),
    'src/page/workbench/layout.ts': "const SIDES = new Set(['left'])\nfunction place() {\n  let x = 0\n}\n",
    'tests/toast.test.ts': importing('../src/page/workbench/toast.ts'),
    'tests/fetching-lab.test.ts': "import './lab.test.ts'\nawait findPip()",
    'src/page/workbench/toast.ts': 'const timers = new Map<number, number>()\n',
  }
  const tests = Object.keys(files).filter((file) => file.endsWith('.test.ts'))
  expect(byIsolation(tests, (file) => files[file] ?? '')).toEqual({
    shared: ['tests/plain.test.ts', 'tests/layout.test.ts'],
    sandbox: ['tests/lab.test.ts'],
    isolated: [
      'tests/mocks.test.ts',
      'tests/clocks.test.ts',
      'tests/mocked-lab.test.ts',
      'tests/toast.test.ts',
      'tests/fetching-lab.test.ts',
    ],
  })
})
