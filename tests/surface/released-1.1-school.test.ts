import { expect, it, onTestFinished, vi } from 'vitest'
import type { TimedCommand } from '../../src/contract/commands.ts'
import type { Answer } from '../../src/contract/defence.ts'
import { toDefenceId } from '../../src/contract/school-defences.ts'
import type { DealtSitting, SittingUpdate } from '../../src/contract/school-exams.ts'
import type { LessonStanding } from '../../src/contract/school.ts'
import type { SittingRules } from '../../src/contract/sitting.ts'
import { SECOND } from '../../src/lib/time.ts'
import { startGrading } from '../../src/school/submissions/grading.ts'
import type { Person } from '../school/fixture.ts'
import { expectSameResponses, since11 } from './released/announced.ts'
import { releasedJson } from './released/files.ts'
import { restoring, useReleasedSchool } from './released/school.ts'

const PATIENCE_MS = 180_000
vi.setConfig({ testTimeout: PATIENCE_MS, hookTimeout: PATIENCE_MS })

const people = releasedJson<Record<'owner' | 'one' | 'two' | 'three', Person>>('1.1/school/test-only-credentials.json')
const { inClass, defence, exam, responses, ...stopped } = releasedJson<{
  origin: string
  stoppedAt: number
  inClass: string
  defence: { lesson: string; address: string; secondAnswer: Extract<Answer, { kind: 'bug' }> }
  exam: { lesson: string; address: string; dealt: Omit<DealtSitting, 'silent'>; secondRepair: TimedCommand }
  responses: { who: keyof typeof people; address: string; body: object }[]
}>('1.1/school/expected.json')

const test = useReleasedSchool('1.1/course.json', restoring('1.1/school/school.backup'), stopped)

const standingOf = async (who: Person, id: string) =>
  (await test.json<LessonStanding[]>(who, 'GET', `${inClass}/standings`)).find(({ lesson }) => lesson === id)!

async function waitForGrade(who: Person, lesson: string): Promise<LessonStanding> {
  await test.json(people.owner, 'PUT', `${inClass}/scheme`, { lessons: { [lesson]: { release: 'at-once' } } })
  onTestFinished(await startGrading(test.school, { jobs: 1, seconds: 300 }))
  const isGraded = async () => (await standingOf(who, lesson)).points !== null
  await vi.waitUntil(isGraded, { timeout: PATIENCE_MS, interval: 500 })
  return standingOf(who, lesson)
}

it('a school of release 1.1.0 has the same groups, marks, held results, defences and sittings', async () => {
  expect([test.change.grades, test.report]).toEqual([[], ''])
  expect(test.upgrade).toMatchInlineSnapshot(`
    "This version of Faultline changes 1 total:
      Spring, Learner Three, total: from no total to 0 of 48. Lessons without a deadline now count for everybody."
  `)
  // Some responses say how much time is left.
  const reopenedAt = test.time
  onTestFinished(() => void (test.time = reopenedAt))
  test.time = stopped.stoppedAt
  await expectSameResponses(test, { people, responses, ...stopped }, since11)
})

it('releases the result that it held', async () => {
  const lesson = '02-hello/01-hello'
  expect(await standingOf(people.three, lesson)).toMatchObject({ isHeld: true, points: null })
  await test.json(people.owner, 'PUT', `${inClass}/scheme`, { lessons: { [lesson]: { release: 'at-once' } } })
  expect(await standingOf(people.three, lesson)).toMatchObject({ points: 3, pointsMax: 3, isOutdated: false })
})

it('continues the running defence, and marks the answers from before and after the upgrade', async () => {
  const { address, secondAnswer, lesson } = defence
  await test.json(people.two, 'PUT', `${address}/predictions/1`, { prediction: secondAnswer.prediction })
  await test.json(people.two, 'PUT', `${address}/answers/1`, secondAnswer)
  expect(await waitForGrade(people.two, toDefenceId(lesson))).toMatchObject({ points: 2, pointsMax: 2 })
})

it('continues the running exam, and grades the repairs from before and after the upgrade', async () => {
  const device = 'first'
  const { clock: _clock, ...dealt } = exam.dealt
  // The response of that release also numbered the way in which tasks are drawn, which follows from the other rules.
  const { draw: _draw, ...rules } = dealt.paper.rules as SittingRules & { draw: number }
  expect(await test.json(people.three, 'PUT', `${exam.address}/device`, { device })).toMatchObject({
    ...dealt,
    paper: { ...dealt.paper, rules },
    mails: expect.arrayContaining(dealt.mails),
  })
  const news: SittingUpdate = {
    ...{ device, from: dealt.commands.length, commands: [exam.secondRepair], now: exam.secondRepair.t + 5 * SECOND },
    ...{ goal: 0, paused: 0, report: dealt.report, isHandedIn: true },
  }
  expect(await test.json(people.three, 'POST', `${exam.address}/news`, news)).toMatchObject({ isOver: true })
  expect(await waitForGrade(people.three, exam.lesson)).toMatchObject({ points: 14, pointsMax: 14, attempts: 1 })
})
