import { randomUUID } from 'node:crypto'
import { describe, expect, it } from 'vitest'
import { Cmi5Session } from '../../../../src/page/school/platform/adapters/cmi5.ts'
import { readLaunch, type Launch } from '../../../../src/page/school/platform/adapters/cmi5-launch.ts'
import type { Session } from '../../../../src/page/school/platform/adapters/session.ts'
import { createVisitStorage } from '../../../../src/page/school/platform/adapters/visit.ts'
import { settle } from '../../fakes.ts'
import { FakeLrs, verbOf } from './fake-lrs.ts'

const half = { score: 0.5, isComplete: false }
const whole = { score: 1, isComplete: true }

/** A tab. Its storage outlives the page. */
function tab(lrs: FakeLrs) {
  const kept = new Map<string, string>()
  const storage = {
    getItem: (key: string) => kept.get(key) ?? null,
    setItem: (key: string, text: string) => void kept.set(key, text),
  } as Storage
  let now = Date.UTC(2026, 11, 20)
  return (launch: Launch): Session =>
    new Cmi5Session(launch, {
      fetch: lrs.fetch,
      visit: createVisitStorage(launch.fetch, () => storage),
      now: () => (now += 1000),
      newUuid: randomUUID,
    })
}
const said = (lrs: FakeLrs) => lrs.statements.map(verbOf)

describe('[K9] results in cmi5', () => {
  it('are progress until the pass, and each statement is as the specification wants it', async () => {
    const lrs = new FakeLrs()
    const session = tab(lrs)(lrs.launch())
    expect(await session.begin()).toEqual({ returnAddress: null, isRecorded: true })
    await session.report(half)
    await session.report({ score: 0.25, isComplete: false })
    await session.report(whole)
    await session.report(whole)
    await session.report(half)
    session.end()
    session.end()
    await settle()
    expect(lrs.refused).toEqual([])
    expect(said(lrs)).toEqual(['initialized', 'progressed', 'passed', 'completed', 'terminated'])
    expect(lrs.statements.map(({ result }) => result?.score?.scaled)).toEqual([undefined, 0.5, 1, undefined, undefined])
    expect(lrs.statements[4]!.result!.duration).toMatch(/^PT[1-9]/)
  })

  it('are said once in an enrolment, also from another browser', async () => {
    const lrs = new FakeLrs()
    for (let i = 0; i < 2; i++) {
      const session = tab(lrs)(lrs.launch())
      await session.report(whole)
      session.end()
      await settle()
    }
    expect([lrs.refused, said(lrs)]).toEqual([
      [],
      ['initialized', 'passed', 'completed', 'terminated', 'initialized', 'terminated'],
    ])
  })

  it.each(['Browse', 'Review'])('are not sent in the mode %s', async (launchMode) => {
    const lrs = new FakeLrs()
    lrs.data['launchMode'] = launchMode
    const session = tab(lrs)(lrs.launch())
    await session.report(half)
    await session.report(whole)
    session.end()
    await settle()
    expect([lrs.refused, said(lrs)]).toEqual([[], ['initialized', 'terminated']])
  })

  it('are a pass as soon as the platform is content', async () => {
    const lrs = new FakeLrs()
    lrs.data['masteryScore'] = 0.5
    const session = tab(lrs)(lrs.launch())
    await session.report({ score: 0.4, isComplete: false })
    await session.report(half)
    expect([lrs.refused, said(lrs)]).toEqual([[], ['initialized', 'progressed', 'passed', 'completed']])
  })

  it('go on after the page was killed and loaded again, with the same token; after its end they need a new visit', async () => {
    const lrs = new FakeLrs()
    const [open, launch] = [tab(lrs), lrs.launch()]
    await open(launch).begin()
    const session = open(launch)
    await session.report(whole)
    session.end()
    await settle()
    expect([lrs.refused, said(lrs)]).toEqual([[], ['initialized', 'passed', 'completed', 'terminated']])
    await expect(open(launch).begin()).rejects.toMatchObject({
      message: expect.stringContaining('Reopen this page'),
      canRetry: false,
    })
    await expect(tab(lrs)(launch).begin()).rejects.toThrow('The token was handed out before.')
  })

  it('that did not arrive can be sent again', async () => {
    const lrs = new FakeLrs()
    const session = tab(lrs)(lrs.launch())
    lrs.isDown = true
    await expect(session.begin()).rejects.toMatchObject({ canRetry: true })
    lrs.isDown = false
    await session.begin()
    lrs.isDown = true
    await expect(session.report(whole)).rejects.toThrow('The platform cannot be reached')
    lrs.isDown = false
    // The statement arrives, but the response is lost.
    lrs.isMute = true
    await expect(session.report(whole)).rejects.toThrow('The platform cannot be reached')
    lrs.isMute = false
    await session.report(whole)
    expect([lrs.refused, said(lrs)]).toEqual([[], ['initialized', 'passed', 'completed']])
  })

  it.each([
    ['https://lms.example/back', 'https://lms.example/back'],
    ['javascript:alert(1)', null],
    [undefined, null],
  ])('lead back to %s', async (returnURL, address) => {
    const lrs = new FakeLrs()
    lrs.data['returnURL'] = returnURL
    expect((await tab(lrs)(lrs.launch()).begin()).returnAddress).toBe(address)
  })
})

describe('[K9] the address that a cmi5 platform opens', () => {
  const searchOf = (changes: Partial<Launch> = {}) =>
    `?lesson=01-a/01-b&${new URLSearchParams({ ...new FakeLrs().launch(), ...changes })}`

  it('says where results go', () => {
    expect(readLaunch(searchOf())).toEqual(new FakeLrs().launch())
    expect(readLaunch(searchOf({ endpoint: 'http://localhost:8080/xapi' })).endpoint).toBe('http://localhost:8080/xapi')
  })

  it.each([
    [{ endpoint: 'http://lms.example/' }, 'http://lms.example/, without encryption'],
    [{ fetch: 'http://localhost.example/' }, 'without encryption'],
    [{ fetch: 'file:///etc/passwd' }, 'without encryption'],
    [{ actor: 'jane' }, 'does not identify you'],
    [{ registration: '' }, 'is missing its `registration`'],
  ])('is refused with the reason: %j', (changes, reason) => {
    expect(() => readLaunch(searchOf(changes))).toThrow(reason)
  })
})
