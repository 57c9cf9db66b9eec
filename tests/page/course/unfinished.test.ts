import { describe, expect, it, vi } from 'vitest'
import { SECOND } from '../../../src/lib/time.ts'
import { createStores, type PageStores } from '../../../src/page/shell/stores/stores.ts'
import { createDailyReview } from '../../../src/page/practice/daily/stores/daily-review.ts'
import { nextLesson } from '../../../src/page/course/next-lesson.ts'
import { dueReviewOf } from '../../../src/page/practice/daily/stores/due.ts'
import { unfinishedOf } from '../../../src/page/course/stores/unfinished.ts'
import { GROWN_QUIZ, quiz } from '../../course/sitting/quiz.ts'
import { begun, candidate, lesson as exam } from '../sittings/candidate.ts'
import { fakeBrowser, lesson } from '../fakes.ts'

async function look(app: PageStores) {
  const unfinished = unfinishedOf(app)
  await unfinished.getState().refresh()
  return unfinished.getState()
}

describe('[U114] a lesson', () => {
  const cards = [{ ...lesson, id: 'first', order: 0 }, lesson]
  const open = (browser: ReturnType<typeof fakeBrowser>) => {
    const { ports, end } = browser.tab()
    return { app: createStores({ cards, loadLesson: async () => lesson }, ports), end }
  }

  it('is unfinished from its first edit until its pass, and Continue leads to it', async () => {
    const browser = fakeBrowser()
    const first = open(browser)
    const { workspace } = await first.app.openLesson(lesson)
    expect(await look(first.app)).toMatchObject({ isLoaded: true, lessons: [] })
    workspace.getState().edit('orders/main.py', 'typed\n')
    first.end()

    const { app } = open(browser)
    const { lessons } = await look(app)
    expect(lessons).toEqual([lesson.id])
    expect(nextLesson(cards, app.settings.getState().lastLesson, {}, lessons)?.id).toBe(lesson.id)
    await app.progress.getState().merge([{ lessonId: lesson.id, passed: ['a'], total: 1, points: 1, pointsMax: 1 }])
    expect((await look(app)).lessons).toEqual([])
  })
})

describe('[U114] a sitting', () => {
  it('runs in its tab, is paused once it is left, runs when the pause is used up, and ends', async () => {
    const { first, visit, away } = await begun()
    const sittings = async () => (await look(visit().app)).sittings
    const place = { lessonId: exam.id, isDaily: false }
    first.pass(100)
    expect(await sittings()).toEqual([{ ...place, state: 'running', left: 500 * SECOND }])
    await first.dispose()
    away(2)
    expect(await sittings()).toEqual([{ ...place, state: 'paused', left: 500 * SECOND, pauseLeft: 58_000 }])
    away(158)
    expect(await sittings()).toEqual([{ ...place, state: 'running', left: 400 * SECOND }])
    away(400)
    expect(await sittings()).toEqual([{ ...place, state: 'ended' }])
  })

  it('has the time that it is shown with, and counts down in a page that stays open', async () => {
    const { first, tab, visit, away } = await begun()
    first.kill()
    away(70)
    const { app, timers } = visit()
    const stop = unfinishedOf(app).getState().watch()
    await vi.waitFor(() => expect(unfinishedOf(app).getState().sittings).toMatchObject([{ left: 590 * SECOND }]))
    away(10)
    timers.pass(1000)
    await vi.waitFor(() => expect(unfinishedOf(app).getState().sittings).toMatchObject([{ left: 580 * SECOND }]))
    stop()
    expect((await tab()).arrive()).toBe(20)
  })

  it('stays listed after handing in, until it has its result', async () => {
    const { first, visit } = await begun()
    first.state().handIn()
    expect((await look(visit().app)).sittings).toMatchObject([{ state: 'ended' }])
    first.arrive()
    await vi.waitFor(() => expect(first.state().result).not.toBeNull())
    expect((await look(visit().app)).sittings).toEqual([])
  })

  it('is listed if it is the incident of the day, or has lost its edition', async () => {
    const { tab, visit, update } = candidate()
    await tab(true)
    await tab()
    expect((await look(visit().app)).sittings).toMatchObject([{ isDaily: false }, { isDaily: true }])
    update(await quiz(GROWN_QUIZ), { isLost: true })
    expect((await look(visit().app)).sittings[0]).toMatchObject({ state: 'outdated' })
  })
})

it('[U114] a page that stays open gets the new day and its review at midnight', async () => {
  let wall = new Date(2027, 0, 4, 23, 59, 59).getTime()
  const { ports: plain, timers } = fakeBrowser().tab()
  const ports = { ...plain, now: () => wall }
  const course = { cards: [lesson], loadLesson: async () => lesson }
  const app = createStores(course, ports)
  const daily = createDailyReview({ ...course, reviews: {} }, app.progress, ports)
  app.dailyReview = async () => daily
  const item = { lessonId: lesson.id, kind: 'question', name: 'q' } as const
  await app.progress.getState().load()
  await daily.record(item, 'missed')
  const [unfinished, due] = [unfinishedOf(app), dueReviewOf(app)]
  const shown = () => ({ today: unfinished.getState().today, review: due.getState().review })
  unfinished.getState().watch(() => due.getState().refresh(async () => true))
  await vi.waitFor(() => expect(shown()).toMatchObject({ today: '2027-01-04', review: { today: [] } }))
  wall += 1000
  timers.pass(1000)
  await vi.waitFor(() => expect(shown()).toMatchObject({ today: '2027-01-05', review: { today: [item] } }))
})
