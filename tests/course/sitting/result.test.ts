import { expect, it } from 'vitest'
import type { LabEvent } from '../../../src/contract/events.ts'
import { NO_REPORT } from '../../../src/contract/sitting.ts'
import { SECOND } from '../../../src/lib/time.ts'
import { Observations } from '../../../src/course/sitting/observations.ts'
import { planSitting, type Plan } from '../../../src/course/sitting/plan.ts'
import { scoreSitting } from '../../../src/course/sitting/score.ts'
import { shareLine } from '../../../src/course/sitting/share-line.ts'
import { quiz } from './quiz.ts'

const lesson = await quiz()
const plan = planSitting(lesson, { seed: 1 })
const [first, second] = plan.tasks.map(({ name }) => name) as [string, string]

/** For the promises and for each task: whether all is well in a second. */
type Story = ((at: number) => boolean | null)[]
const always = () => true
const from = (start: number) => (at: number) => at >= start

/** The witness looks every ten seconds, and the candidate deploys at 0:55. */
function logOf(story: Story, own: Plan = plan): Observations {
  const log = new Observations(own)
  let seq = 0
  for (let at = 10; at <= 400; at += 10) {
    if (at === 60)
      log.add({
        kind: 'command',
        seq: seq++,
        t: 55 * SECOND,
        process: '',
        step: 1,
        command: { type: 'restart', process: 'shop', files: { 'shop/a.py': '' } },
      })
    for (const [task, isWell] of story.entries()) {
      const ok = at * SECOND < (own.tasks[task - 1]?.begins ?? 0) ? null : isWell(at)
      if (ok !== null)
        log.add({
          kind: 'stdout',
          seq: seq++,
          t: at * SECOND,
          process: 'outside',
          text: `${JSON.stringify({ task, ok, message: `at ${at}` })}\n`,
        })
    }
  }
  return log
}

const result = (story: Story, handedIn = 300) =>
  scoreSitting(plan, logOf(story), { handedIn: handedIn * SECOND, report: NO_REPORT })
const points = (story: Story, handedIn?: number) =>
  Object.fromEntries(result(story, handedIn).marks.map(({ id, points: own }) => [id, own]))

it('[Z3] gives points by skill, with the moments that decided them', () => {
  const { passed, reason, skills, marks } = result([always, from(60), from(290)])
  expect([passed, reason]).toEqual([true, '13 of 14 points; 9 are needed.'])
  expect(skills.map(({ points: own }) => own)).toEqual([5, 4, 4])
  expect(marks[0]!.moments.map(({ t, words }) => [t / SECOND, words])).toEqual([
    [20, 'It began: at 20'],
    [55, 'You deployed shop/a.py.'],
    [60, 'It was over: at 60'],
  ])
  expect(marks[3]!.message).toBe('The repair took 2:10 from the email, which arrived at 2:40.')
})

it('[Z3] only the last minute without the candidate decides whether a task is done', () => {
  expect(points([always, from(330), from(350)])).toMatchObject({ [first]: 4, [second]: 0 })
  expect(points([always, (at) => at > 50 && at !== 390, (at) => at !== 400])).toMatchObject({ [first]: 0, [second]: 4 })
})

it('[Z3] a stumble after the repair does not make it late, and a short relief does not make it early', () => {
  expect(points([always, (at) => at > 50 && at !== 200])[`${first} in time`]).toBe(1)
  expect(points([always, (at) => at === 50 || at === 60 || at > 200])[`${first} in time`]).toBe(0)
})

it('[Z3] silence earns nothing, and neither does a task whose mail had not come', () => {
  expect(
    result([(at) => at < 100 || null, (at) => at < 100 || null])
      .marks.filter(({ points: own }) => own > 0)
      .map(({ id }) => id),
  ).toEqual(['budget'])
  expect(points([always, always, always], 150)).toMatchObject({ [first]: 4, [second]: 0 })
})

it('[Z3] side effects cost points, and one that lasts fails the sitting', () => {
  expect(points([(at) => at < 60 || at > 80, always, always])).toMatchObject({ promises: 2, budget: 2 })
  expect(points([(at) => at < 60 || at > 90, always, always])).toMatchObject({ promises: 2, budget: 0 })
  const broken = result([(at) => at < 60, always, always])
  expect(broken).toMatchObject({ passed: false, points: 10 })
  expect(broken.marks.find(({ id }) => id === 'promises')!.moments.map(({ words }) => words)).toEqual([
    'You deployed shop/a.py.',
    'It broke: at 60',
    'After you had handed in: at 340',
  ])
})

it('[Z3] believes only the witness, also if its line comes in pieces', () => {
  const log = new Observations(plan)
  const says = (process: string, text: string): LabEvent => ({ kind: 'stdout', seq: 0, t: 0, process, text })
  const line = '{"task": 1, "ok": true, "message": ""}\n'
  for (const event of [
    says('shop', line),
    says('outside', 'no JSON\n[]\n'),
    says('outside', line.slice(0, 9)),
    says('outside', line.slice(9)),
  ])
    log.add(event)
  expect(log.seen).toHaveLength(1)
})

it('[Z3] a report has to name the service, and to have sentences', () => {
  const model = {
    service: 'shop',
    felt: 'They had to wait.',
    cause: 'A lock was kept.',
    repair: 'It is given back.',
    prevention: 'A test for that.',
  }
  const own = { ...plan, rules: { ...plan.rules, report: true }, tasks: [{ ...plan.tasks[0]!, report: model }] }
  const marks = (report: typeof model) =>
    scoreSitting(own, logOf([always, always]), { handedIn: 0, report })
      .marks.slice(-2)
      .map(({ points: got, message }) => [got, message])
  expect(marks(model)).toEqual([
    [1, ''],
    [1, ''],
  ])
  expect(marks({ ...model, service: 'stock', cause: 'A lock' })).toEqual([
    [0, 'The cause was in shop.'],
    [0, 'Too short: cause.'],
  ])
})

it('[Z8] the line to share has a square for each minute, and nothing of the incident', () => {
  const day = planSitting(lesson, { seed: 20270101, day: '2027-01-01' })
  const line = (story: Story, passed: boolean) =>
    shareLine('2027-01-01', day, logOf(story, day).seen, { handedIn: 140 * SECOND, passed })
  expect(line([(at) => at > 50, from(80)], true)).toBe(
    'Faultline 2027-01-01 🟥🟨🟩🟩 repaired in 0:40, 11 customers affected',
  )
  expect(line([always, () => false], false)).toBe('Faultline 2027-01-01 🟨🟥🟥🟥 not repaired, 22 customers affected')
})

it('[G23] with guards, doing nothing earns nothing, and a repair earns what it did', () => {
  const guarded: Plan = { ...plan, rules: { ...plan.rules, guards: true } }
  const withGuards = (story: Story) =>
    scoreSitting(guarded, logOf(story), { handedIn: 300 * SECOND, report: NO_REPORT })
  const idle = [always, from(Infinity), from(Infinity)]
  expect(result(idle).points).toBe(4)
  expect(withGuards(idle)).toMatchObject({
    points: 0,
    pointsMax: 14,
    reason: expect.stringContaining('only if you also repair'),
  })
  expect(withGuards(idle).skills.map(({ points: own }) => own)).toEqual([0, 0, 0])
  const repaired = [always, from(60), from(Infinity)]
  expect(withGuards(repaired)).toEqual(result(repaired))
})
