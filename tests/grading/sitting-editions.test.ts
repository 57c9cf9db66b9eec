import fs from 'node:fs'
import path from 'node:path'
import { afterEach, expect, it, vi } from 'vitest'
import type { ReplayedSitting } from '../../src/grading/replay-sitting.ts'
import { courseVersion, faultlineVersion } from '../../src/node/versions.ts'
import { SECOND } from '../../src/lib/time.ts'
import { loadLesson } from '../../src/course/lesson/load.ts'
import { planSitting, type SittingLesson } from '../../src/course/sitting/plan.ts'
import { buildCandidateCommands } from '../../src/course/sitting/play.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { QUIZ_COURSE, QUIZ_FOLDER, recordOf } from '../course/sitting/quiz.ts'
import { faultline, folder } from '../cli/faultline.ts'

vi.setConfig({ testTimeout: 300_000 })

let made: ReturnType<typeof folder>
afterEach(() => {
  vi.unstubAllEnvs()
  made.remove()
})
const run = (...args: string[]) => faultline(made.dir, ...args)
const at = (name: string): string => path.join(made.dir, name)

function edit(name: string, from: string | RegExp, to: string): void {
  const before = fs.readFileSync(at(name), 'utf8')
  expect(before).toMatch(from)
  fs.writeFileSync(at(name), before.replace(from, to))
}

it('[Z10] a released sitting of the drill passes after its template and its rules have changed', async () => {
  const drill = 'lessons/08-capstone/01-incident-drill'
  made = folder({})
  for (const name of ['lessons', 'sandbox-templates/order-platform']) {
    fs.cpSync(path.join(ROOT, name), at(name), { recursive: true })
  }
  edit('sandbox-templates/order-platform/shop/main.py', /$/, '\nraise SystemExit("this edition does not start")\n')
  edit(`${drill}/lesson.md`, /^sitting:\n/m, 'sitting:\n  pass: 100%\n')
  const file = path.join(ROOT, 'tests/course/sitting/released/01-incident-drill.json')
  const { code, stdout, stderr } = await run('test', file, '--lesson', drill, '--json')
  expect([code, stderr]).toEqual([0, ''])
  const result = JSON.parse(stdout) as ReplayedSitting
  expect(result).toMatchObject({ passed: true, points: 9, pointsMax: 11, needed: 8, minutes: 30 })
  expect(result.notes[0]).toMatch(/earlier edition .* 30 minutes, 8 of 11 points to pass/)

  fs.rmSync(at(`${drill}/editions.jsonl`))
  expect(await run('test', file, '--lesson', drill)).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('which its archive does not have') as string,
  })
})

it('[Z9] [Z10] [GR21] `grade` and `verify` use an archived edition after a change, if the instructor allows it', async () => {
  vi.stubEnv('FAULTLINE_PASSPHRASE', 'a passphrase of words')
  made = folder(QUIZ_COURSE)
  expect(await run('archive')).toMatchObject({ code: 0 })

  const { lesson } = await loadLesson(at(QUIZ_FOLDER))
  const plan = planSitting(lesson as SittingLesson, { seed: 1 })
  const commands = buildCandidateCommands(
    plan,
    plan.tasks.map(({ mailed, solution }) => ({ t: mailed + SECOND, hunks: solution })),
  )
  const versions = { faultline: '0.0.9+0ld', course: await courseVersion(made.dir), edition: lesson.edition! }
  fs.mkdirSync(at('class'))
  const record = recordOf(plan, { handedIn: 200 * SECOND, commands, hash: 'ab', versions })
  fs.writeFileSync(at('class/Learner One.json'), JSON.stringify(record))

  edit(`${QUIZ_FOLDER}/start/shop/ping.txt`, 'pong', 'broken')
  edit(`${QUIZ_FOLDER}/lesson.md`, /minutes: 10([^]*)points: 14([^]*)tasks: 2/, 'minutes: 3$1points: 9$2tasks: 1')
  expect(await run('grade', 'class', '--out', 'results')).toMatchObject({ code: 1 })
  expect(JSON.parse(fs.readFileSync(at('results/results.json'), 'utf8'))).toMatchObject({
    results: [],
    ungraded: [{ problem: expect.stringContaining(`adding "${lesson.edition}" to the lesson's \`editions\``) }],
  })
  fs.mkdirSync(at('withheld'))
  fs.writeFileSync(at('withheld/grading.yaml'), `lessons:\n  01-quiz:\n    editions: ["${lesson.edition}"]\n`)
  expect(await run('grade', 'class', '--withheld', 'withheld', '--out', 'results')).toMatchObject({ code: 0 })
  const { results } = JSON.parse(fs.readFileSync(at('results/results.json'), 'utf8')) as { results: unknown[] }
  const notes = [
    expect.stringContaining(`edition ${lesson.edition} of the lesson: 10 minutes, 9 of 14 points to pass`),
    expect.stringContaining(`Faultline 0.0.9+0ld; this is Faultline ${await faultlineVersion()}`),
  ]
  expect(results).toMatchObject([{ points: 14, pointsMax: 14, best: { grade: { sitting: { passed: true, notes } } } }])

  await run('issuer', 'new', 'school', '--name', 'A school', '--url', 'https://school.example/badges')
  await run('certify', 'results', '--issuer', 'school', '--out', 'badges')
  const holder = fs.readdirSync(at('badges')).find((name) => name.startsWith('learner-one-'))!
  const badge = path.join('badges', holder, '01-part-01-quiz.svg')
  const { code, stdout } = await run('verify', badge, '--issuer', 'school', '--evidence', 'results/evidence')
  expect([code, stdout]).toEqual([0, expect.stringContaining('the sitting was run again, with the same result')])
  expect(stdout).toContain('Quiz: 10 minutes')
})
