import { expect, it, vi } from 'vitest'
import { SECOND } from '../../../src/lib/time.ts'
import { warningsOf } from '../../../src/page/sittings/hand-in-warnings.ts'
import { begun, lesson } from './candidate.ts'
import { settle } from '../fakes.ts'

it('[Z21] a report with a line that is too short is named before handing in', async () => {
  const state = (await begun()).first.state()
  const plan = { ...state.plan, tasks: [], rules: { ...state.plan.rules, report: true } }
  const warn = (text: string) => {
    const lines = Object.keys(state.record.report).map((line, i) => [line, i === 1 ? text : 'It has four words.'])
    return warningsOf({ ...state, plan, record: { ...state.record, report: Object.fromEntries(lines) } })
  }
  expect([warn('Only three words.'), warn('This one has four.')]).toEqual([
    'Your report has 1 answer of fewer than 4 words, so it would not earn full marks.',
    '',
  ])
})

it('[Z21] [Z22] typing a report in a second tab takes back nothing that the first has done', async () => {
  const { first, tab, browser } = await begun()
  const second = await tab()
  first.run.getState().send({ type: 'crash', process: 'shop' })
  second.state().write('service', 'shop')
  expect(JSON.parse(browser.sittings.get(lesson.id)!)).toMatchObject({ commands: { length: 1 } })
})

it('[Z22] a tab that still shows the last sitting leaves the next one alone', async () => {
  const { first, tab, browser } = await begun()
  const second = await tab()
  first.state().handIn()
  first.arrive()
  await vi.waitFor(() => expect(first.state().result).not.toBeNull())
  await first.dispose()
  first.latest.begin(2)
  const stored = new Map(browser.sittings)
  await second.autosave.takeOver()
  await settle()
  second.timers.pass(500)
  expect(second.state()).toMatchObject({ phase: 'elsewhere', notice: expect.stringContaining('a new sitting') })
  expect(browser.sittings).toEqual(stored)
})

it('[Z22] a frozen tab that wakes up goes on from where another has left the sitting', async () => {
  const { first, tab, away } = await begun()
  first.pass(10)
  // It hears nothing from now on, but its timer fires again.
  first.kill()
  const second = await tab()
  second.arrive()
  second.pass(100)
  await second.dispose()
  away(1)
  first.timers.pass(500)
  await settle()
  expect(first.state()).toMatchObject({ pauseLeft: 59 })
  expect(Math.round(first.state().goal / SECOND)).toBe(110)
})
