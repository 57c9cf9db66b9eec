import { describe, expect, it } from 'vitest'
import { SECOND } from '../../../src/lib/time.ts'
import { begun } from './candidate.ts'
import { settle } from '../fakes.ts'

async function paused() {
  const who = await begun()
  who.first.pass(10)
  who.first.state().pause()
  return who
}

describe('[Z20] a pause', () => {
  it('outlasts a reload, until the candidate resumes', async () => {
    const { first, tab, away } = await paused()
    first.kill()
    away(5)
    const second = await tab()
    second.arrive()
    second.pass(20)
    expect(second.state()).toMatchObject({ phase: 'paused', now: 10 * SECOND, pauseLeft: 35, replaying: '' })
    second.state().resume()
    second.kill()
    const third = await tab()
    third.arrive()
    expect(third.state().phase).toBe('running')
  })

  it('outlasts a move to another tab', async () => {
    const second = await (await paused()).tab()
    await second.autosave.takeOver()
    await settle()
    expect([second.arrive(), second.state().phase]).toEqual([10, 'paused'])
  })

  it('outlasts a failure of the lab', async () => {
    const { first } = await paused()
    first.runtime.last().end('watchdog')
    await settle()
    expect([first.arrive(), first.state().phase]).toEqual([10, 'paused'])
  })

  it('ends once it is used up, also in a closed tab', async () => {
    const { first, tab, away } = await paused()
    first.kill()
    away(90)
    const second = await tab()
    expect([second.arrive(), second.state().phase]).toEqual([40, 'running'])
  })
})

it('[Z20] the time in which the lab could not run is not charged after a reload', async () => {
  const { first, tab, away } = await begun()
  first.pass(10)
  for (let i = 0; i < 2; i++) {
    first.runtime.last().end('watchdog')
    await settle()
  }
  expect(first.state().phase).toBe('stuck')
  away(200)
  first.timers.pass(500)
  first.kill()
  const second = await tab()
  expect([second.arrive(), second.state().pauseLeft]).toEqual([10, 60])
})
