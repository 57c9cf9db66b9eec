import { expect, it } from 'vitest'
import type { WorldCommand } from '../../../src/contract/commands.ts'
import { SECOND } from '../../../src/lib/time.ts'
import { lessonModule } from '../../../src/course/lesson/page-modules.ts'
import { MINUTE, planSitting, seedOfDay, toTimedCommand } from '../../../src/course/sitting/plan.ts'
import { findSittingFlaw, explainForbiddenCommand } from '../../../src/course/sitting/rules.ts'
import { quiz, QUIZ, read, recordOf } from './quiz.ts'

const lesson = await quiz()
const plan = planSitting(lesson, { seed: 1 })

it('[Z1] a seed draws tasks, their order and their values, and every skill has its turn', () => {
  const plans = Array.from({ length: 60 }, (_, seed) => planSitting(lesson, { seed }))
  expect(plans[1]).toEqual(plan)
  for (const { tasks } of plans) expect(tasks.map(({ skill }) => skill).sort()).toEqual(['Greeting', 'Parting'])
  expect(new Set(plans.map(({ tasks }) => tasks.map(({ name }) => name).join()))).toEqual(
    new Set(['hello,bye', 'bye,hello', 'hi,bye', 'bye,hi']),
  )
  expect(new Set(plans.map(({ tasks }) => tasks[0]!.mail.text))).toEqual(
    new Set(['aa', 'bb', 'cc'].map((sign) => `It should say ${sign}.`)),
  )
  expect(plan.tasks.map(({ mailed }) => mailed / SECOND)).toEqual([40, 160])
})

it('[Z1] only the witness gets the probes, and a deployment is a command', () => {
  expect(Object.keys(plan.files).filter((path) => !(path in plan.platform))).toEqual([
    'outside/task_1.py',
    'outside/task_2.py',
    'outside/tasks.json',
  ])
  expect(plan.script.map(({ command }) => command)).toEqual([
    { type: 'restart', process: 'shop', files: { 'shop/news.txt': 'new\n' } },
  ])
})

it('[Z8] each day has one incident of ten minutes, and never that of the day before', () => {
  const days = Array.from({ length: 90 }, (_, i) => new Date(Date.UTC(2027, 0, 1 + i)).toISOString().slice(0, 10))
  const plans = days.map((day) => planSitting({ ...lesson, minutes: 30 }, { seed: seedOfDay(day), day }))
  const names = plans.map(({ tasks }) => tasks.map(({ name }) => name).join())
  expect(new Set(names)).toEqual(new Set(['hello', 'hi', 'bye']))
  expect(names.filter((name, i) => name === names[i - 1])).toEqual([])
  expect(plans[0]).toMatchObject({ seed: 20270101, limit: 10 * MINUTE })
})

it('[Z8] a quick repair of the incident of the day takes at most half of its time', () => {
  const tasks = lesson.sitting.tasks.map((task) => ({ ...task, minutes: 10 }))
  const plan = planSitting({ ...lesson, sitting: { ...lesson.sitting, tasks } }, { seed: 1, day: '2027-01-01' })
  expect(plan.tasks[0]!.minutes).toBe(5)
})

const latency = (scope: object): WorldCommand => ({
  type: 'arm',
  id: 'f',
  spec: { type: 'latency', latency: 1 },
  scope,
})
const deploys = (path: string): WorldCommand => ({ type: 'restart', process: 'shop', files: { [path]: '' } })

it.each<[WorldCommand, boolean]>([
  [deploys('shop/new/a.py'), true],
  [{ type: 'eval', process: 'shop', id: '1', code: '1' }, true],
  [latency({ to: 'shop' }), true],
  [{ type: 'crash', process: 'shop' }, true],
  [deploys('outside/main.py'), false],
  [deploys('shop/../outside/main.py'), false],
  [deploys('compose.yaml'), false],
  [deploys('shop/Dockerfile'), false],
  [{ type: 'eval', process: 'outside', id: '1', code: '1' }, false],
  [{ type: 'stop', process: 'outside' }, false],
  [latency({}), false],
  [latency({ from: 'outside', to: 'shop' }), false],
])('[Z2] may a candidate send %j? %s', (command, isAllowed) => {
  expect(explainForbiddenCommand(command, plan) === '').toBe(isAllowed)
})

it('[Z5] a sitting that breaks the rules is not played', () => {
  const flaw = (more: Parameters<typeof recordOf>[1]) =>
    findSittingFlaw(recordOf(plan, { handedIn: MINUTE, ...more }), plan)
  const fine = deploys('shop/a.py')
  expect(flaw({ commands: [toTimedCommand(SECOND, fine)] })).toBe('')
  expect(flaw({ commands: [toTimedCommand(SECOND, deploys('outside/main.py'))] })).toContain('command 1 is not allowed')
  expect(flaw({ commands: [toTimedCommand(MINUTE + 6 * SECOND, fine)] })).toContain('after the sitting was handed in')
  expect(flaw({ commands: [toTimedCommand(2, fine), toTimedCommand(1, fine)] })).toContain('out of order')
  expect(flaw({ handedIn: 11 * MINUTE })).toContain('time was up')
  expect(flaw({ handedIn: null })).toContain('not handed in')
  expect(flaw({ edition: 'other' })).toContain('another edition')
})

const front = (from: string, to: string) => ({ 'lesson.md': (QUIZ['lesson.md'] as string).replace(from, to) })

it.each([
  [{}, []],
  [
    front('witness: outside', 'witness: outsde'),
    [{ file: 'lesson.md', line: 9, message: 'there is no service outsde that is built from a folder of its own' }],
  ],
  [front('points: 14', 'points: 3'), [{ line: 8, help: 'Write points: 14.' }]],
  [front('every: 2', 'every: 9'), [{ message: 'the last task would arrive after the time is up' }]],
  [{ 'tasks/hi/soluton.diff': '' }, [{ file: 'tasks/hi/soluton.diff', message: 'a task does not use this file' }]],
  [
    { 'tasks/hi/probe.py': '\ndrawn_sing' },
    [{ file: 'tasks/hi/probe.py', line: 2, help: expect.stringContaining('drawn_sign') as string }],
  ],
  [
    { 'start/shop/hi.txt': 'other\n' },
    [
      {
        file: 'tasks/hi/task.yaml',
        message: 'a diff does not apply: shop/hi.txt does not have the lines that begin with "nothing"',
      },
    ],
  ],
  [
    { 'tasks/hi/solution.diff': QUIZ['tasks/hello/solution.diff']! },
    [{ message: expect.stringContaining('cannot be drawn together with hello') as string }],
  ],
  [
    { 'tasks/bye/deploy.diff': '--- /dev/null\n+++ b/shop/hi.txt\n@@\n+nothing\n' },
    [{ message: expect.stringContaining('bye deploys shop/hi.txt, which hi changes too') as string }],
  ],
])('tells an author what is wrong with %j', async (files, problems) => {
  expect((await read({ ...QUIZ, ...files })).problems).toMatchObject(problems)
})

it('limits the pause of an official exam that names none, but not that of a drill', async () => {
  const pauseOf = async (badge: boolean) => {
    const text = (QUIZ['lesson.md'] as string).replace('pause: 1, ', '').replace('badge: true', `badge: ${badge}`)
    return (await read({ ...QUIZ, 'lesson.md': text })).lesson.sitting!.pause
  }
  expect([await pauseOf(true), await pauseOf(false)]).toEqual([10, null])
})

it('keeps the solutions out of the page if the result does not show them', async () => {
  const inPage = async (files: object) =>
    lessonModule(await read({ ...QUIZ, ...files }), { prose: new Map(), ofVariants: new Map() })
  const hunk = String.raw`\"after\":\"drawn_sign`
  expect(await inPage({})).toContain(hunk)
  expect(await inPage(front('badge: true', 'solutions: false'))).not.toContain(hunk)
})
