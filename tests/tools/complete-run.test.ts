import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { ROOT } from '../../src/node/system/paths.ts'
import { requireCompleteRun, requireOwnCommit, requirePublishedEdition } from '../../tools/release/conditions.ts'
import { readArguments } from '../../tools/testing/arguments.ts'
import { expectedSeconds, totalSeconds } from '../../tools/testing/durations.ts'
import { Inputs } from '../../tools/testing/inputs.ts'
import { allJobs, named, type Job } from '../../tools/testing/jobs.ts'
import { inTurns, ROTATION_DAYS, shardsOf } from '../../tools/testing/order.ts'
import { planRun } from '../../tools/testing/plan.ts'
import { Queue } from '../../tools/testing/queue.ts'
import { Records, type JobRecord } from '../../tools/testing/records.ts'
import { skipsIn } from '../../tools/testing/skips.ts'
import { commitAll, shellWith } from '../cli/installed/user.ts'
import { tempFolder } from './temp.ts'

const JOBS = allJobs()
const namesOf = (jobs: Job[]): string[] => jobs.map(({ name }) => name)
const jobOf = (name: string, tier: Job['tier'] = 'rotating'): Job => ({
  name,
  suite: name,
  tier,
  runner: 'node',
  files: [`tests/${name}/it.test.ts`],
})

/** A project with three suites, all of which have passed. */
function project() {
  const root = tempFolder({
    '.gitignore': '*.log\n/out/\n',
    'tests/a/it.test.ts': "import '../../src/a.ts'\n",
    'tests/b/it.test.ts': "start(join(SOURCES, 'program.ts'))\nread('tests/c/expected.txt')\n",
    'tests/c/it.test.ts': "/** Unlike tests/a. */\n// It does not start 'program.ts'.\n",
    'tests/c/expected.txt': '',
    'src/a.ts': "import type { T } from './types.ts'\nawait import('./deep.ts')\n",
    ...Object.fromEntries(['src/deep.ts', 'src/types.ts', 'src/program.ts', 'python/x.py'].map((name) => [name, ''])),
  })
  const jobs = [jobOf('a'), jobOf('b'), jobOf('c', 'core')] as const
  const records = new Records(tempFolder({}))
  const record = (job: Job, more: Partial<JobRecord> = {}): void =>
    records.write(job, {
      inputs: new Inputs(root).digestOf(job),
      passed: 1,
      failed: 0,
      skipped: [],
      seconds: 1,
      ended: 5,
      ...more,
    })
  for (const job of jobs) record(job)
  const plan = (...args: string[]): Job[] =>
    planRun([...jobs], readArguments(args, {}), { inputs: new Inputs(root), records, day: 0 }).due
  return {
    root,
    jobs,
    record,
    edit: (file: string) => fs.appendFileSync(path.join(root, file), '// edited\n'),
    plan,
    due: (...args: string[]) => namesOf(plan(...args)),
    release: () => requireCompleteRun([...jobs], new Inputs(root), records),
  }
}

describe('a run that is repeated', () => {
  it.each([
    ['src/deep.ts', ['a']],
    ['src/program.ts', ['b']],
    ['tests/c/expected.txt', ['c', 'b']],
    ['python/x.py', ['c', 'a', 'b']],
    ['python/new.py', ['c', 'a', 'b']],
    ['src/types.ts', []],
    ['python/debug.log', []],
  ])('after a change of %s runs %j', (file, jobs) => {
    const { edit, due } = project()
    edit(file)
    expect(due()).toEqual(jobs)
  })

  it('runs what failed or skipped a test, what is named, and in CI the core', () => {
    const { jobs, record, due } = project()
    expect([due(), due('b'), due('--again'), due('--minutes=5')]).toEqual([[], ['b'], ['c', 'a', 'b'], ['c']])
    record(jobs[0], { failed: 1 })
    record(jobs[1], { skipped: ['needs Firefox'] })
    expect(due()).toEqual(['a', 'b'])
  })

  it('notices an input that is written during the run', () => {
    const { root, jobs } = project()
    const inputs = new Inputs(root)
    fs.utimesSync(path.join(root, 'src/deep.ts'), 1, 1)
    expect(jobs.map((job) => inputs.changedInput(job))).toEqual(['src/deep.ts', undefined, undefined])
  })

  it('knows what our own suites depend on', () => {
    const inputs = new Inputs()
    const of = (suite: string): string[] => inputs.filesOf(named(JOBS, [suite])[0]!)
    for (const suite of ['lessons-09-ship-it', 'browser-pages', 'package', 'parity', 'postgres'])
      for (const file of ['src/shell/execute.ts', 'sandbox-templates/fastapi-pair/compose.yaml', 'package-lock.json'])
        expect(of(suite).includes(file), `${suite}: ${file}`).toBe(true)
    expect(of('promql').filter((file) => /^(docs|src\/page\/ui|tests\/browser)\//.test(file))).toEqual([])
  })
})

it.each([1, 2, 6])('%i shards have each job once, and take about equally long', (count) => {
  const shards = shardsOf(JOBS, count)
  expect(namesOf(shards.flat()).sort()).toEqual([...new Set(namesOf(JOBS))].sort())
  const seconds = shards.map(totalSeconds)
  expect(Math.max(...seconds) / Math.min(...seconds)).toBeLessThan(1.1)
})

describe('a run with a time limit', () => {
  const rotating = JOBS.filter(({ tier }) => tier === 'rotating')

  it('covers the package, the solutions and both journeys, even if the time is up', () => {
    const queue = new Queue(inTurns(JOBS, () => undefined, 0))
    const taken = JOBS.flatMap(() => queue.take(-1) ?? []).filter(({ tier }) => tier !== 'quick')
    expect(new Set(taken.map(({ suite }) => suite))).toEqual(
      new Set([
        'package',
        'solutions',
        'browser-certificate',
        'browser-school-journey',
        'released',
        'browser-released',
      ]),
    )
  })

  it('starts with what failed, and then with what has waited longest', () => {
    const { jobs, record, edit, due } = project()
    edit('python/x.py')
    record(jobs[0], { inputs: 'earlier', ended: 9 })
    expect(due('--minutes=5')).toEqual(['c', 'b', 'a'])
    record(jobs[0], { failed: 1, ended: 9 })
    expect(due('--minutes=5')).toEqual(['c', 'a', 'b'])
  })

  it('runs the job that has waited longest, even if the time is up', () => {
    const { jobs, record, edit, plan } = project()
    edit('python/x.py')
    record(jobs[0], { inputs: 'earlier', ended: 9 })
    const queue = new Queue(plan('--minutes=0'))
    expect(namesOf(jobs.flatMap(() => queue.take(0) ?? []))).toEqual(['c', 'b'])
  })

  it('reaches every job within the rotation, on machines that keep no records', () => {
    const share = Math.max(...shardsOf(rotating, ROTATION_DAYS).map(({ length }) => length))
    const days = Array.from({ length: ROTATION_DAYS }, (_, i) => inTurns(rotating, () => undefined, 20_003 + i))
    expect(new Set(days.flatMap((order) => order.slice(0, share))).size).toBe(rotating.length)
  })

  it('starts no job that this machine would not finish in time', () => {
    const queue = new Queue([jobOf('a'), jobOf('b')])
    const usual = expectedSeconds(jobOf('a'))
    queue.finish(queue.take(2 * usual)!, 4 * usual)
    expect([queue.take(2 * usual), namesOf(queue.waiting)]).toEqual([undefined, ['b']])
  })
})

it('the batches of a serial suite run one after the other', () => {
  const queue = new Queue(named(JOBS, ['benchmarks']))
  const first = queue.take(Infinity)!
  expect(queue.take(Infinity)).toBeUndefined()
  queue.finish(first, 1)
  expect(queue.take(Infinity)?.name).toBe('benchmarks/batch-2')
})

it('reports tests that skip themselves or are in no batch, but not those of another batch', () => {
  const assertionResults = ['hops', 'host-hops', 'forgotten'].map((fullName) => ({ fullName, status: 'skipped' }))
  const testResults = [{ name: path.join(ROOT, 'a.test.ts'), assertionResults }]
  expect(skipsIn({ testResults }, { own: 'hops', all: ['hops', 'host-hops'] })).toEqual([
    'a.test.ts › hops',
    'a.test.ts › forgotten',
  ])
  const tests = [{ status: 'skipped', annotations: [{ description: 'no Firefox' }], results: [] }]
  expect(skipsIn({ suites: [{ file: 'b.spec.ts', specs: [{ title: 'hashes', tests }] }] })).toEqual([
    'tests/browser/b.spec.ts › hashes: no Firefox',
  ])
})

describe('npm run release', () => {
  it('refuses where no test has run', () => {
    const env = { ...process.env, TEST_RECORDS: tempFolder({}) }
    expect(spawnSync(process.execPath, ['tools/release.mjs'], { cwd: ROOT, env, encoding: 'utf8' })).toMatchObject({
      status: 1,
      stderr: expect.stringContaining(`not run on these sources (${JOBS.length} jobs)`),
    })
  })

  it('accepts a complete run, but no failure, skipped test or later edit', () => {
    const { jobs, record, edit, release } = project()
    expect(release).not.toThrow()
    edit('src/deep.ts')
    expect(release).toThrow('not run on these sources (1 job): a')
    record(jobs[0], { failed: 1 })
    expect(release).toThrow('failed (1 job): a')
    record(jobs[0], { skipped: ['needs Firefox'] })
    expect(release).toThrow('skipped tests (1 job): a')
  })

  it('refuses lessons that have changed since their last published edition', () => {
    const edition = (files: object): string => JSON.stringify({ digest: '', changes: {}, files })
    const edited = { 'lesson-editions/1.json': edition({ 'lessons/a/b/lesson.md': 'as it was' }) }
    expect(() => requirePublishedEdition(tempFolder(edited))).toThrow('edition 2 of the lessons is not published')
    const published = { ...edited, 'lesson-editions/2.json': edition({}) }
    expect(() => requirePublishedEdition(tempFolder(published))).not.toThrow()
  })

  it('refuses uncommitted changes, and a number that another commit has', () => {
    const { root, edit } = project()
    const run = shellWith(process.env)
    commitAll(run, root)
    run(root, 'git', 'update-ref', 'refs/tags/v1.0.0', 'HEAD')
    expect(() => requireOwnCommit(root, '1.0.0')).not.toThrow()
    edit('src/a.ts')
    expect(() => requireOwnCommit(root, '1.0.1')).toThrow('M src/a.ts')
    commitAll(run, root)
    expect(() => requireOwnCommit(root, '1.0.0')).toThrow('the tag v1.0.0 belongs to commit')
    expect(() => requireOwnCommit(root, '1.0.1')).not.toThrow()
  })
})
