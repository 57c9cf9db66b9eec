import { describe, expect, it, vi } from 'vitest'
import type { DealtSitting, Receipt, SittingUpdate } from '../../../src/contract/school-exams.ts'
import { SECOND } from '../../../src/lib/time.ts'
import { linkToSchool } from '../../../src/page/school/stores/exam-link.ts'
import type { Session } from '../../../src/page/sittings/stores/session.ts'
import { begun, candidate, lesson, REAL_TIME } from './candidate.ts'
import { settle } from '../fakes.ts'

const HOUR = 3600

describe('[Z4] when the time runs out', () => {
  it('in an open page, the sitting is handed in with its report, and gets its result', async () => {
    const { first } = await begun()
    first.state().write('service', 'shop')
    first.pass(600)
    first.state().write('service', 'too late')
    expect(first.state()).toMatchObject({
      phase: 'hands-off',
      record: { handedIn: 600 * SECOND, report: { service: 'shop' } },
    })
    expect(first.run.getState().send({ type: 'crash', process: 'shop' })).toBe(false)
    first.arrive()
    await vi.waitFor(() => expect(first.app.progress.getState().byLesson[lesson.id]).toMatchObject({ total: 1 }))
  })

  it('after a pause in a closed tab, the sitting is handed in at its limit', async () => {
    const { first, tab, away } = await begun()
    first.state().pause()
    first.kill()
    away(HOUR)
    const { arrive, state } = await tab()
    expect([arrive(), state().phase, state().record.handedIn]).toEqual([600, 'hands-off', 600 * SECOND])
  })

  it('after a pause on a computer that went to sleep, the sitting is handed in at its limit', async () => {
    const { first, away } = await begun()
    first.state().pause()
    away(HOUR)
    first.timers.pass(500)
    expect([first.arrive(), first.state().phase, first.state().record.handedIn]).toEqual([
      600,
      'hands-off',
      600 * SECOND,
    ])
  })
})

describe('[Z23] a hidden tab', () => {
  it.each([
    [40, /frozen or asleep for 0:40\. That counts as a pause/],
    [100, /frozen or asleep for 1:40\..*advanced by 0:40/],
  ])('that was frozen for %i s says what that has cost', async (seconds, notice) => {
    const { first, away } = await begun()
    away(seconds)
    first.timers.pass(500)
    expect(first.state().notice).toMatch(notice)
  })

  async function linked() {
    const { first, away, now } = await begun()
    const receipt: Receipt = { isOver: false, clock: 0, limit: first.state().plan.limit, mails: [] }
    const send = vi.fn<(news: SittingUpdate) => Promise<Receipt>>(async () => receipt)
    const session = { store: first.sitting, run: { store: first.run }, paused: 0 } as Session
    const dealt = { commands: [], mails: [] } as unknown as DealtSitting
    const hooks = { onEnd() {}, onLonger() {}, onRestart() {} }
    linkToSchool(session, { device: 'here', dealt, send, ...hooks }, { timers: first.timers, now })
    first.timers.pass(500)
    await settle()
    send.mockClear()
    return { first, away, send }
  }

  it('reports to the school whenever its slow timers fire', async () => {
    const { first, away, send } = await linked()
    first.state().pause()
    away(30)
    first.timers.pass(500)
    expect(send).toHaveBeenCalledOnce()
  })

  it('reports every five seconds while its lab runs, even if no timer fires', async () => {
    const { first, away, send } = await linked()
    for (let second = 1; second <= 15; second++) {
      away(1)
      first.runTo(second * SECOND, REAL_TIME)
      await settle()
    }
    expect(send).toHaveBeenCalledTimes(3)
  })
})

describe('[Z8] at midnight', () => {
  it('a page that was left open begins the incident of the new day', async () => {
    const { visit, away } = candidate()
    const latest = (await visit().app.latestSitting(lesson, true))!
    away(13 * HOUR)
    latest.begin(0)
    expect((await latest.open()).sitting!.getState().record).toMatchObject({ day: '2027-01-02', seed: 20270102 })
  })

  it('an incident that is under way can be finished, even if the tab closes before its result', async () => {
    const { tab, away } = candidate()
    away(12 * HOUR - 30)
    const first = await tab(true)
    first.arrive()
    first.pass(60)
    first.state().handIn()
    first.kill()
    const { arrive, app, latest } = await tab(true)
    arrive()
    await vi.waitFor(async () => expect(await app.loadIncidents()).toEqual([{ day: '2027-01-01', passed: false }]))
    expect(latest.status()).toBe('none')
  })
})
