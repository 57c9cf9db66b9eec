import fs from 'node:fs'
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { requireOwnCommit, requirePublishedEdition } from '../../tools/release/conditions.ts'
import { expectedSeconds, mergedDurations } from '../../tools/testing/durations.ts'
import { git } from '../../tools/testing/git.ts'
import { namesText } from '../../tools/testing/print.ts'
import { Queue } from '../../tools/testing/queue.ts'
import { tempFolder } from './temp.ts'
import { jobOf, namesOf, project } from './test-project.ts'

const [a, b, c] = [jobOf('a'), jobOf('b'), jobOf('c', { defersUntil: 'subject/' })]

/** All three jobs use src/deep.ts, but `b` most directly and `a` least. */
const sample = () =>
  project(
    {
      'tests/a/it.test.ts': "import '../../src/a.ts'\n",
      'tests/b/it.test.ts': "import '../../src/deep.ts'\n",
      'tests/c/it.test.ts': "import '../../src/c.ts'\nread('subject/text.txt')\n",
      'src/a.ts': "import './c.ts'\n",
      'src/c.ts': "import './deep.ts'\n",
      'src/deep.ts': '',
      'subject/text.txt': '',
    },
    [a, b, c],
  )

describe('a run that is repeated', () => {
  it('runs what failed and what is named, and for a release what skipped a test', () => {
    const { record, due } = sample()
    expect([due(), due('b'), due('--again')]).toEqual([[], ['b'], ['a', 'b', 'c']])
    record(a, { skipped: ['needs Firefox'] })
    record(b, { failed: 1 })
    expect([due(), due('--release')]).toEqual([['b'], ['b', 'a']])
  })

  it('defers a part of a job until its subject changes, or until a release', () => {
    const { edit, record, plan } = sample()
    const isBrief = (...args: string[]): boolean => plan('c', ...args)[0]!.isBrief
    edit('src/deep.ts')
    expect([isBrief(), isBrief('--release')]).toEqual([true, false])
    edit('subject/text.txt')
    expect(isBrief()).toBe(false)
    record(c, { failed: 1 })
    expect(isBrief()).toBe(false)
    record(c)
    expect(isBrief()).toBe(true)
  })
})

describe('a machine without records', () => {
  it('runs what has changed since the passes were saved in the repository, but for a release everything', () => {
    const { save, moveToNewMachine, edit, plan, due } = sample()
    expect(save()).toBe(3)
    moveToNewMachine()
    expect([due(), due('--release')]).toEqual([[], ['a', 'b', 'c']])
    edit('src/c.ts')
    expect(plan()).toMatchObject([{ name: 'a' }, { name: 'c', isBrief: true }])
  })

  it('starts with what had not passed by then', () => {
    const { record, save, commit, moveToNewMachine, edit, due } = sample()
    record(a, { failed: 1 })
    expect(save()).toBe(2)
    commit()
    moveToNewMachine()
    edit('src/deep.ts')
    expect(due()).toEqual(['a', 'b', 'c'])
  })

  it('can run just what a branch affects, by new and removed files too', () => {
    const { root, commit, moveToNewMachine, edit, plan, due } = sample()
    commit()
    git(root, 'branch', 'base')
    moveToNewMachine()
    expect(due('--since=base')).toEqual([])
    edit('subject/text.txt')
    commit()
    expect(plan('--since=base')).toMatchObject([{ name: 'c', isBrief: false }])
    edit('src/c.ts')
    expect(plan('--since=HEAD')).toMatchObject([{ name: 'c', isBrief: true }, { name: 'a' }])
    fs.rmSync(path.join(root, 'src/deep.ts'))
    expect(due('--since=HEAD')).toContain('b')
    expect(() => due('--since=nowhere')).toThrow('--since nowhere: this clone has no such commit or branch')
  })
})

describe('a run with a time limit', () => {
  it('starts with what failed, then what was left last time, then the most directly affected', () => {
    const { commit, record, records, edit, due } = sample()
    commit()
    for (const job of [a, b, c]) record(job)
    edit('src/deep.ts')
    expect(due('--minutes=5')).toEqual(['b', 'c', 'a'])
    records().left = ['a']
    expect(due('--minutes=5')).toEqual(['a', 'b', 'c'])
    record(c, { failed: 1 })
    expect(due('--minutes=5')).toEqual(['c', 'a', 'b'])
  })

  it('runs the quick tests and the first other job, even if the time is up', () => {
    const queue = new Queue([jobOf('quick', { isQuick: true }), a, b], 2)
    expect([1, 2, 3].map(() => namesOf(queue.take(-1)))).toEqual([['quick'], ['a'], []])
  })

  it('starts no job that this machine would not finish in time, and names it', () => {
    const queue = new Queue([a, jobOf('x/b'), jobOf('x/c')], 2)
    const usual = expectedSeconds(a)
    queue.finish(queue.take(2 * usual)!, 4 * usual)
    expect([queue.take(2 * usual), namesText(queue.waiting)]).toEqual([undefined, '  x/ b, c'])
  })
})

describe('the queue', () => {
  const takeAll = (queue: Queue): string[][] =>
    Array.from({ length: 9 }, () => namesOf(queue.take(Infinity))).filter((group) => group.length > 0)

  it('gives one process the jobs that can share it, and pairs a browser with Node', () => {
    const quick = (name: string, runner: 'node' | 'browser') => jobOf(name, { isQuick: true, runner })
    const jobs = [quick('a', 'node'), quick('b', 'node'), quick('c', 'browser'), quick('d', 'browser'), jobOf('e')]
    expect(takeAll(new Queue(jobs, 2))).toEqual([['c', 'd'], ['a', 'b'], ['e']])
  })

  it('keeps the brief and the complete batches of a file apart', () => {
    const batch = (own: string, isBrief: boolean) => jobOf(own, { file: 'one', batch: { own, all: [] }, isBrief })
    const jobs = ['a', 'b', 'c', 'd', 'e', 'f'].map((own, i) => batch(own, i % 2 === 0))
    expect(takeAll(new Queue(jobs, 1))[0]).toEqual(['a', 'c', 'e'])
  })

  it('runs the jobs of a serial folder one after the other', () => {
    const queue = new Queue([jobOf('bench/a'), jobOf('bench/b')], 2)
    const first = queue.take(Infinity)!
    expect(queue.take(Infinity)).toBeUndefined()
    queue.finish(first, 1)
    expect(namesOf(queue.take(Infinity))).toEqual(['bench/b'])
  })
})

it('saved durations do not depend on the speed of the machine that saves them', () => {
  const before = Object.fromEntries(Array.from({ length: 60 }, (_, i) => [`job-${i}`, 8]))
  const measured = new Map<string, number | undefined>(Object.keys(before).map((name) => [name, 2]))
  measured.set('job-0', 2.2).set('job-1', 10).set('job-2', undefined).set('new', 1).set('never run', undefined)
  expect(mergedDurations({ ...before, removed: 5 }, measured)).toEqual({ ...before, 'job-1': 40, new: 4 })
})

describe('npm run release', () => {
  it('accepts a complete run, but no failure, skipped test, deferred part, saved pass or later edit', () => {
    const { record, edit, save, moveToNewMachine, release } = sample()
    expect(release).not.toThrow()
    edit('src/a.ts')
    expect(release).toThrow('not run on these sources (1 job): a')
    record(a, { failed: 1 })
    expect(release).toThrow('failed (1 job): a')
    record(a, { skipped: ['needs Firefox'] })
    expect(release).toThrow('skipped tests (1 job): a')
    record(a)
    record(c, { isBrief: true })
    expect(release).toThrow('passed only in brief (1 job): c')
    expect(save()).toBe(3)
    moveToNewMachine()
    expect(release).toThrow('not run on these sources (3 jobs)')
  })

  it('refuses lessons that have changed since their last published edition', () => {
    const published = { 'lessons/published-editions.json': '{"digests": [""]}', 'lessons/a/b/lesson.md': '' }
    const edited = { ...published, 'lessons/a/b/editions.jsonl': '{"type": "edit", "digest": ""}' }
    expect(() => requirePublishedEdition(tempFolder(edited))).toThrow('edition 2 of the lessons is not published')
    expect(() => requirePublishedEdition(tempFolder(published))).not.toThrow()
  })

  it('refuses uncommitted changes, and a number that another commit has', () => {
    const { root, edit, commit } = sample()
    commit()
    git(root, 'update-ref', 'refs/tags/v1.0.0', 'HEAD')
    expect(() => requireOwnCommit(root, '1.0.0')).not.toThrow()
    edit('src/a.ts')
    expect(() => requireOwnCommit(root, '1.0.1')).toThrow('M src/a.ts')
    commit()
    expect(() => requireOwnCommit(root, '1.0.0')).toThrow('the tag v1.0.0 belongs to commit')
    expect(() => requireOwnCommit(root, '1.0.1')).not.toThrow()
  })
})
