import { mkdirSync, readdirSync, readFileSync, utimesSync } from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, expect, it, vi } from 'vitest'
import { SECOND } from '../../src/lib/time.ts'
import { planSitting, toTimedCommand } from '../../src/course/sitting/plan.ts'
import { buildCandidateCommands } from '../../src/course/sitting/play.ts'
import { writeFiles } from '../../src/publish/autograder/folders.ts'
import { quiz, QUIZ, recordOf } from '../course/sitting/quiz.ts'
import { faultline, folder } from '../cli/faultline.ts'
import type { Written } from './platforms/prove.ts'

vi.setConfig({ testTimeout: 300_000 })

const LESSON = 'lessons/01-part/01-quiz'
const lesson = await quiz()

function sat(seed: number, more: Parameters<typeof recordOf>[1] = {}): string {
  const plan = planSitting(lesson, { seed })
  return JSON.stringify(
    recordOf(plan, {
      handedIn: 200 * SECOND,
      commands: buildCandidateCommands(
        plan,
        plan.tasks.map(({ mailed, solution }) => ({ t: mailed + 5 * SECOND, hunks: solution })),
      ),
      ...more,
    }),
  )
}

let made: ReturnType<typeof folder>
const run = (...args: string[]) => faultline(made.dir, ...args)
const read = (name: string): string => readFileSync(path.join(made.dir, name), 'utf8')
beforeAll(() => {
  vi.stubEnv('FAULTLINE_PASSPHRASE', 'a passphrase of words')
  made = folder({
    ...Object.fromEntries(Object.entries(QUIZ).map(([name, text]) => [`${LESSON}/${name}`, text as string])),
    'lessons/01-part/module.yaml': 'title: Part\n',
    'withheld/grading.yaml': 'lessons:\n  01-quiz:\n    seeds: {Good: 1, idle: 2, forger: 3, redrawn: 4}\n',
    'class/Good/sitting (1).json': `\uFEFF${sat(1)}`,
    'class/idle.json': sat(2, { commands: [] }),
    'class/redrawn/sitting.json': sat(5),
    'class/forger/sitting.json': sat(3, {
      commands: [toTimedCommand(SECOND, { type: 'eval', process: 'outside', id: '1', code: 'print()' })],
    }),
  })
})
afterAll(() => {
  vi.unstubAllEnvs()
  made.remove()
})

it('[Z5] [A6] from sittings to a badge with skills and conditions, whose evidence plays the sitting again', async () => {
  expect(await run('grade', 'class', '--withheld', 'withheld', '--out', 'results')).toMatchObject({ code: 1 })
  const { results, ungraded } = JSON.parse(read('results/results.json')) as Written
  expect(results.map(({ learner, points }) => [learner, points])).toEqual([
    ['Good', 14],
    ['idle', 4],
  ])
  expect(ungraded.map(({ learner, problem }) => [learner, problem])).toEqual([
    ['forger', expect.stringContaining('command 1 is not allowed')],
    ['redrawn', 'the sitting used seed 5, but redrawn was given 4.'],
  ])
  await run('issuer', 'new', 'school', '--name', 'A school', '--url', 'https://school.example/badges')
  await run('certify', 'results', '--issuer', 'school', '--out', 'badges')
  const [learner, ...others] = readdirSync(path.join(made.dir, 'badges'))
  expect([learner, others]).toEqual([expect.stringMatching(/^good-/), []])
  const { code, stdout } = await run(
    'verify',
    `badges/${learner}/01-part-01-quiz.svg`,
    '--issuer',
    'school',
    '--evidence',
    'results/evidence',
  )
  expect(stdout).toContain(
    'Quiz: 10 minutes on a running system with up to 1 minute of pause, replayed by the issuer (1 sitting submitted). The work was not supervised.',
  )
  expect(stdout).toMatch(/Parting: 5/)
  expect(stdout).toContain('the sitting was run again, with the same result and the same log')
  expect(code).toBe(0)
})

it('[GR20] only the first sitting of an official exam counts, unless grading.yaml allows more', async () => {
  const files = { 'twice/Good/sitting.json': sat(1, { commands: [] }), 'twice/Good/sitting (1).json': sat(2) }
  writeFiles(made.dir, { ...files, 'retake/grading.yaml': 'lessons:\n  01-quiz:\n    attempts: 2\n' })
  Object.keys(files).forEach((file, i) => utimesSync(path.join(made.dir, file), 1000 + i, 1000 + i))
  const pointsWith = async (...options: string[]) => {
    await run('grade', 'twice', '--out', 'twice-results', ...options)
    return (JSON.parse(read('twice-results/results.json')) as Written).results.map(({ points }) => points)
  }
  expect([await pointsWith(), await pointsWith('--withheld', 'retake')]).toEqual([[4], [14]])
})

it('[Z5] `test` plays one sitting, and names the moments', async () => {
  const { code, stdout } = await run('test', 'class/idle.json', '--lesson', LESSON)
  expect(stdout).toMatch(/0:20 {2}It began: \w+ is nothing/)
  expect([code, stdout]).toEqual([1, expect.stringContaining('Not passed: 4 of 14 points; 9 are needed.')])
})

it('[Z7] `check` proves the tasks, and finds a wrong repair that counts', async () => {
  expect(await run('check', LESSON)).toMatchObject({ code: 0, stdout: expect.stringContaining('5 variants') as string })
  const lax = folder(
    Object.fromEntries(
      Object.entries({
        ...QUIZ,
        '../module.yaml': 'title: Part\n',
        'tasks/hi/wrong/other.diff': QUIZ['tasks/hi/solution.diff']!,
      }).map(([name, text]) => [`${LESSON}/${name}`, text as string]),
    ),
  )
  const { code, stdout } = await faultline(lax.dir, 'check', LESSON, '--mutant', 'hi/other').finally(() => lax.remove())
  expect([code, stdout]).toEqual([1, expect.stringContaining('tasks/hi/wrong/other.diff is accepted as a repair')])
})

it('says why the file of a sitting cannot be read', async () => {
  mkdirSync(path.join(made.dir, 'folder.json'))
  expect(await run('test', 'folder.json', '--lesson', LESSON)).toMatchObject({
    code: 2,
    stderr: expect.stringMatching(/folder\.json: it cannot be read \(EISDIR.*Save the sitting/) as string,
  })
  expect(await run('test', 'lost.json', '--lesson', LESSON)).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('lost.json: there is no such file') as string,
  })
})
