import { describe, expect, it } from 'vitest'
import type { CourseReviews, Review } from '../../../src/contract/review.ts'
import { createStores } from '../../../src/page/shell/stores/stores.ts'
import { createDailyReview } from '../../../src/page/practice/daily/stores/daily-review.ts'
import { gradeJudgement } from '../../../src/page/practice/review/stores/grade.ts'
import type { Grade, Item } from '../../../src/page/practice/review/stores/history.ts'
import { fakeBrowser, lesson } from '../fakes.ts'

const pull = (name: string): Review => ({ name, title: name, description: '', verdict: '', hunks: [] })
const REVIEWS: CourseReviews = { [lesson.id]: ['a', 'b', 'c', 'd', 'e', 'f', 'g'].map(pull) }
const question = (name: string): Item => ({ lessonId: lesson.id, kind: 'question', name })
const result = (...passed: string[]) => ({ lessonId: lesson.id, passed, total: 2, points: passed.length, pointsMax: 2 })

function open(reviews = REVIEWS) {
  const time = { day: 0, ms: 0 }
  const ports = { ...fakeBrowser().tab().ports, now: () => new Date(2027, 0, 4 + time.day, 12).getTime() + time.ms++ }
  const course = { cards: [lesson], loadLesson: async () => lesson }
  const app = createStores(course, ports)
  const daily = createDailyReview({ ...course, reviews }, app.progress, ports)
  const plan = () => daily.plan(async ({ name }) => name !== 'gone')
  const pass = () => app.progress.getState().merge([result('x', 'y')])
  async function doToday(grade: Grade): Promise<Item[]> {
    const { today } = await plan()
    for (const item of today) await daily.record(item, grade)
    return today
  }
  return { app, daily, time, plan, pass, doToday }
}

describe('[RV5] the daily review', () => {
  it('has pull requests only from lessons that are passed', async () => {
    const { app, plan, pass } = open()
    await app.progress.getState().merge([result('x')])
    expect(await plan()).toEqual({ today: [], more: [], postponed: 0, done: 0, next: null })
    await pass()
    expect((await plan()).today).toHaveLength(3)
  })

  it('asks a missed question from the next day on, if the lesson still has it', async () => {
    const { daily, time, plan } = open()
    for (const name of ['q', 'gone']) await daily.record(question(name), 'missed')
    expect(await plan()).toMatchObject({ today: [], done: 0, next: new Date(2027, 0, 5).getTime() })
    time.day = 1
    expect((await plan()).today).toEqual([question('q')])
  })

  it('ends after ten minutes, also if the learner comes back that day', async () => {
    const { daily, time, plan, pass, doToday } = open()
    await pass()
    for (const name of ['q', 'r']) await daily.record(question(name), 'missed')
    time.day = 1
    expect((await doToday('good')).map(({ kind }) => kind)).toEqual(['question', 'question', 'pull', 'pull'])
    expect(await plan()).toMatchObject({ today: [], done: 4, more: { length: 5 } })
  })

  it('[RV14] has every item that it promised for the day, before any new one', async () => {
    const { daily, time, pass, doToday } = open()
    await pass()
    const first = await doToday('again')
    expect((await daily.summarise(async () => true)).ahead).toMatchObject([{ count: 3 }])
    time.day = 1
    expect(new Set(await doToday('good'))).toEqual(new Set(first))
  })

  it('[RV14] counts what is due and does not fit into the day, and offers it next', async () => {
    const { daily, time, plan, pass, doToday } = open()
    await pass()
    for (const name of 'abcd') await daily.record({ lessonId: lesson.id, kind: 'pull', name }, 'again')
    time.day = 1
    await doToday('good')
    const { today, postponed, more } = await plan()
    expect([today, postponed, more[0]!.name]).toEqual([[], 1, 'd'])
  })

  it('leaves ever longer pauses after right answers', async () => {
    const { time, pass, doToday } = open({ [lesson.id]: [pull('a')] })
    await pass()
    const days: number[] = []
    for (; time.day < 100; time.day++) if ((await doToday('good')).length > 0) days.push(time.day)
    const pauses = days.slice(1).map((day, i) => day - days[i]!)
    expect(pauses).toHaveLength(3)
    for (const [i, pause] of pauses.entries()) expect(pause).toBeGreaterThan(2 * (pauses[i - 1] ?? 0.5))
  })
})

it('[RV13] a review ends with its result, and with the days and lessons of what comes next', async () => {
  const { daily, time, pass } = open()
  const summary = () => daily.summarise(async () => true)
  const item = (name: string): Item => ({ lessonId: lesson.id, kind: 'pull', name })
  await pass()
  await daily.record(question('q'), 'missed')
  const tomorrow = { day: new Date(2027, 0, 5).getTime(), lessonIds: [lesson.id] }
  expect(await summary()).toEqual({ reviewed: 0, missed: [], ahead: [{ ...tomorrow, count: 1 }] })

  await daily.record(item('a'), 'again')
  await daily.record(item('b'), 'easy')
  expect(await summary()).toEqual({
    reviewed: 2,
    missed: [{ ...item('a'), title: 'a' }],
    ahead: [
      { ...tomorrow, count: 2 },
      { day: new Date(2027, 0, 12).getTime(), count: 1, lessonIds: [lesson.id] },
    ],
  })
  time.day = 3
  expect(await summary()).toMatchObject({ reviewed: 0, missed: [], ahead: [{ count: 1 }] })
})

it('[RV6] a backup holds the history, and restoring merges it without touching the result', async () => {
  const [laptop, phone] = [open(), open()]
  await laptop.pass()
  await laptop.doToday('easy')
  await phone.daily.record(question('q'), 'missed')
  await phone.app.loadProgress(await laptop.app.saveProgress())
  expect(phone.app.progress.getState().byLesson[lesson.id]).toMatchObject({ points: 2, reviewed: { length: 4 } })
  expect(await phone.plan()).toMatchObject({ today: [], done: 3 })
})

it.each<[boolean, string, Grade]>([
  [false, 'isApproved', 'easy'],
  [false, 'isApproved hasWavered', 'good'],
  [false, '', 'again'],
  [true, 'isApproved hasLine', 'again'],
  [true, 'hasLine hasProof', 'easy'],
  [true, 'hasProof', 'good'],
  [true, 'hasLine', 'hard'],
  [true, '', 'again'],
])('[RV4] with a bug: %s; "%s" is rated %s', (hasBug, facts, grade) => {
  const is = (fact: string): boolean => facts.includes(fact)
  const judgement = { isApproved: is('isApproved'), hasWavered: is('hasWavered'), hasLine: is('hasLine') }
  expect(gradeJudgement(hasBug, { ...judgement, hasProof: is('hasProof') })).toBe(grade)
})
