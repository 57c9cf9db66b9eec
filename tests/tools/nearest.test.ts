import fs from 'node:fs'
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { ROOT } from '../../src/node/system/paths.ts'
import { changesSince } from '../../tools/testing/git.ts'
import { allJobs, named } from '../../tools/testing/jobs.ts'
import { nearestJobs } from '../../tools/testing/nearest.ts'
import { tempFolder } from './temp.ts'
import { jobOf, namesOf, repository } from './test-project.ts'

it('the changes since a commit have their age, and include new, removed and uncommitted files', () => {
  const { root, first, commit, write } = repository({ kept: '', removed: '', twice: '', edited: '' })
  expect(changesSince(root, first).size).toBe(0)
  fs.rmSync(path.join(root, 'removed'))
  write('twice')
  commit()
  commit()
  write('twice', 'again')
  commit()
  write('edited')
  write('nëw file')
  expect(Object.fromEntries(changesSince(root, first))).toEqual({ edited: 0, 'nëw file': 0, twice: 1, removed: 3 })
  expect(() => changesSince(root, 'nowhere')).toThrow('--since nowhere: this clone has no such commit or branch')
})

describe('the nearest jobs', () => {
  const importing = (name: string): string => `import '../src/${name}.ts'\n`
  function order(files: Record<string, string>, changes: Record<string, number>): string[] {
    const jobs = Object.keys(files).flatMap((file) => /^tests\/(.*)\.test\.ts$/.exec(file)?.[1] ?? [])
    const nearest = nearestJobs(
      tempFolder(files),
      jobs.map((name) => jobOf(name)),
      new Map(Object.entries(changes)),
    )
    return namesOf(nearest.keys())
  }

  it('follow the imports, and leave out what is unrelated', () => {
    const files = {
      'tests/far.test.ts': importing('outer'),
      'tests/unrelated.test.ts': '',
      'tests/near.test.ts': importing('inner'),
      'src/outer.ts': importing('inner'),
    }
    expect(order(files, { 'src/inner.ts': 0 })).toEqual(['near', 'far'])
    expect(order(files, { 'src/inner.ts': 0, 'tests/far.test.ts': 50 })).toEqual(['far', 'near'])
  })

  it('are nearer if their names share a word with the file', () => {
    const files = {
      'tests/other.test.ts': importing('StepTicks'),
      'tests/tick.test.ts': importing('StepTicks'),
      'tests/step.test.ts': '',
    }
    expect(order(files, { 'src/StepTicks.ts': 0 })).toEqual(['tick', 'other', 'step'])
  })

  it('give each commit its turn, and a newer one more turns', () => {
    const tests = ['a1', 'a2', 'a3', 'b1', 'b2', 'b3']
    const files = Object.fromEntries(tests.map((name) => [`tests/${name}.test.ts`, importing(name[0]!)]))
    expect(order(files, { 'src/a.ts': 6, 'src/b.ts': 5 }).join(' ')).toBe('b1 a1 b2 a2 b3 a3')
    expect(order(files, { 'src/a.ts': 1, 'src/b.ts': 2 }).join(' ')).toBe('a1 a2 b1 a3 b2 b3')
  })

  it('let no large commit crowd out a small one', () => {
    const tests = ['a1', 'a2', 'a3', 'b1', 'c1', 'd1']
    const files = Object.fromEntries(tests.map((name) => [`tests/${name}.test.ts`, importing(name[0]!)]))
    const changes = { 'src/a.ts': 1, 'src/b.ts': 2, 'src/c.ts': 2, 'src/d.ts': 2 }
    expect(order(files, changes).join(' ')).toBe('a1 a2 b1 a3 c1 d1')
  })
})

describe('in this project', () => {
  const slow = allJobs().filter(({ isQuick }) => !isQuick)
  const nearestTo = (file: string): string[] => namesOf(nearestJobs(ROOT, slow, new Map([[file, 0]])).keys())

  it("a lesson's own jobs come first", () => {
    const lesson = '03-event-driven/07-read-models'
    const own = namesOf(named(slow, [lesson]))
    expect(nearestTo(`lessons/${lesson}/lesson.md`).slice(0, own.length).sort()).toEqual(own.sort())
  })

  it.each([
    ['src/page/panels/debugger/Any.module.css', 'browser/page-debugger'],
    ['src/cli/commands/mutate.ts', 'cli/mutate'],
    ['python/locate/any.py', 'checks/locate/locate'],
    ['docs/ANY.md', 'browser/real-manual'],
  ])('%s leads to %s', (file, job) => {
    expect(nearestTo(file).slice(0, 5)).toContain(job)
  })
})
