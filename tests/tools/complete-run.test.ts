import { spawnSync } from 'node:child_process'
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { ROOT } from '../../src/node/system/paths.ts'
import { requireCompleteRun, requireOwnCommit, requirePublishedEdition } from '../../tools/release/conditions.ts'
import { expectedSeconds } from '../../tools/testing/durations.ts'
import { git } from '../../tools/testing/git.ts'
import type { Job } from '../../tools/testing/jobs.ts'
import type { Outcome } from '../../tools/testing/outcomes.ts'
import { Queue } from '../../tools/testing/queue.ts'
import { recordResults } from '../../tools/testing/results.ts'
import { tempFolder } from './temp.ts'
import { jobOf, namesOf, repository } from './test-project.ts'

const [a, b] = [jobOf('a'), jobOf('b')]

describe('a run with a time limit', () => {
  const usual = expectedSeconds(a)

  it('starts no job that this machine would not finish in time', () => {
    const queue = new Queue([a, b], 2)
    queue.finish(queue.take(1.5 * usual)!, 4 * usual)
    expect([queue.take(1.5 * usual), queue.take(3 * usual)]).toEqual([undefined, [b]])
  })

  it('lets no late job jump the queue by sharing a process', () => {
    const jobs = ['x/a', 'y/a', 'y/b', 'x/b'].map((name) => jobOf(name))
    const firstGroup = (seconds: number): string[] => namesOf(new Queue(jobs, 1).take(seconds))
    expect([firstGroup(3 * usual), firstGroup(4 * usual)]).toEqual([['x/a'], ['x/a', 'x/b']])
  })
})

describe('the queue', () => {
  const takeAll = (queue: Queue): string[][] =>
    Array.from({ length: 9 }, () => namesOf(queue.take(Infinity))).filter((group) => group.length > 0)

  it('gives one process the jobs that can share it, and pairs a browser with Node', () => {
    const quick = (name: string, runner: 'node' | 'browser') => jobOf(name, { isQuick: true, runner })
    const jobs = [quick('a', 'node'), quick('b', 'node'), quick('c', 'browser'), quick('d', 'browser'), jobOf('e')]
    expect(takeAll(new Queue(jobs, 2))).toEqual([['a', 'b'], ['c', 'd'], ['e']])
    const slow = [a, b, jobOf('page', { runner: 'browser' })]
    expect(takeAll(new Queue(slow, 2))).toEqual([['a'], ['page'], ['b']])
  })

  it('runs the jobs of a serial folder one after the other', () => {
    const queue = new Queue([jobOf('bench/a'), jobOf('bench/b')], 2)
    const first = queue.take(Infinity)!
    expect(queue.take(Infinity)).toBeUndefined()
    queue.finish(first, 1)
    expect(namesOf(queue.take(Infinity))).toEqual(['bench/b'])
  })
})

describe('npm run release', () => {
  function project() {
    const made = repository({ 'package.json': '{"version": "1.0.0"}' })
    const results = path.join(tempFolder(), 'results.tsv')
    const record = (job: Job, more: Partial<Outcome> = {}): void =>
      recordResults(results, made.root)([{ job, passed: 1, failed: 0, failures: [], skipped: [], seconds: 1, ...more }])
    return { ...made, record, release: () => requireCompleteRun(made.root, [a, b], results) }
  }

  it('accepts a complete run, but no missing job, failure or skipped test', () => {
    const { record, release } = project()
    expect(release).toThrow('not run for this version (2 jobs): a, b')
    record(a)
    record(b, { skipped: ['needs Firefox'] })
    expect(release).toThrow('skipped (1 job): b')
    record(b)
    expect(release()).toBeUndefined()
    record(a, { failed: 1 })
    expect(release).toThrow('failed (1 job): a')
  })

  it('keeps the passes after a late fix, and knows since when to test the changes', () => {
    const { first, write, commit, record, release } = project()
    record(a)
    record(b, { failed: 1 })
    write('fix.ts')
    expect(() => record(b)).toThrow('commit or remove what `git status` lists')
    commit()
    record(b)
    expect(release()).toBe(first)
  })

  it('ignores the passes of another version', () => {
    const { write, commit, record, release } = project()
    record(a)
    write('package.json', '{"version": "1.0.1"}')
    commit()
    record(b)
    expect(release).toThrow('not run for this version (1 job): a')
  })

  it('refuses where no test has run', () => {
    const args = ['tools/release.mjs', '--results', path.join(tempFolder(), 'none.tsv')]
    expect(spawnSync(process.execPath, args, { cwd: ROOT, encoding: 'utf8' })).toMatchObject({
      status: 1,
      stderr: expect.stringContaining('No release: the complete run has not passed.'),
    })
  })

  it('refuses lessons that have changed since their last published edition', () => {
    const published = { 'lessons/published-editions.json': '{"digests": [""]}', 'lessons/a/b/lesson.md': '' }
    const edited = { ...published, 'lessons/a/b/editions.jsonl': '{"type": "edit", "digest": ""}' }
    expect(() => requirePublishedEdition(tempFolder(edited))).toThrow('edition 2 of the lessons is not published')
    expect(() => requirePublishedEdition(tempFolder(published))).not.toThrow()
  })

  it('refuses uncommitted changes, and a number that another commit has', () => {
    const { root, write, commit } = repository({ 'a.ts': '' })
    git(root, 'update-ref', 'refs/tags/v1.0.0', 'HEAD')
    expect(() => requireOwnCommit(root, '1.0.0')).not.toThrow()
    write('a.ts')
    expect(() => requireOwnCommit(root, '1.0.1')).toThrow('M a.ts')
    commit()
    expect(() => requireOwnCommit(root, '1.0.0')).toThrow('the tag v1.0.0 belongs to commit')
    expect(() => requireOwnCommit(root, '1.0.1')).not.toThrow()
  })
})
