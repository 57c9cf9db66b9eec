import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { createStores } from '../../../src/page/shell/stores/stores.ts'
import type { TabMessage } from '../../../src/page/shared/stores/storage/types.ts'
import { fakeBrowser, lesson, settle } from '../fakes.ts'

const PATH = 'orders/main.py'
const FULL = new DOMException('full', 'QuotaExceededError')

/** A browser whose messages arrive later, as real ones do, and whose tabs can be frozen or hidden. */
function slowBrowser() {
  const browser = fakeBrowser()
  const all: { inbox: TabMessage[]; hear: Set<(message: TabMessage) => void>; pass(ms: number): void }[] = []
  const frozen = new Set<unknown>()
  const awake = () => all.filter((tab) => !frozen.has(tab))

  async function deliver(): Promise<void> {
    do {
      for (const { inbox, hear } of awake()) for (const message of inbox.splice(0)) for (const one of hear) one(message)
      for (let i = 0; i < 4; i++) await settle()
    } while (awake().some(({ inbox }) => inbox.length > 0))
  }
  async function pass(ms: number): Promise<void> {
    await deliver()
    for (let left = ms; left > 0; left -= 250) {
      for (const tab of awake()) tab.pass(250)
      await deliver()
    }
  }
  async function open() {
    const { ports, timers } = browser.tab()
    const own: (typeof all)[number] = { inbox: [], hear: new Set(), pass: timers.pass }
    const view = { isHidden: false }
    all.push(own)
    ports.tabs = {
      post: (message) => all.forEach((other) => other !== own && other.inbox.push(message)),
      listen: (listener) => (own.hear.add(listener), () => void own.hear.delete(listener)),
      isHidden: () => view.isHidden,
    }
    const stores = await createStores({ cards: [], loadLesson: async () => lesson }, ports).openLesson(lesson)
    const state = () => stores.workspace.getState()
    return {
      ...stores,
      view,
      state,
      text: () => state().files[PATH] as string,
      edit: (text: string) => state().edit(PATH, text),
      /** To the others, this is the same as a crash or a closed tab. */
      freeze: () => void frozen.add(own),
      wake: () => void frozen.delete(own),
    }
  }
  return { ...browser, open, pass, deliver, storedText: () => browser.drafts.stored.get(lesson.id)?.edits[PATH] }
}

async function twoTabs() {
  const browser = slowBrowser()
  const a = await browser.open()
  const b = await browser.open()
  await browser.deliver()
  return { browser, a, b }
}

describe('the owner of a draft', () => {
  it('[U97] passes its last words to a tab that takes over after it has closed', async () => {
    const { browser, a, b } = await twoTabs()
    a.edit('the last words')
    a.freeze()
    await b.autosave.takeOver()
    expect([b.text(), b.state().hold, b.state().save.kind]).toEqual(['the last words', 'editing', 'saving'])
    await browser.pass(500)
    expect([browser.storedText(), b.state().save.kind]).toEqual(['the last words', 'saved'])
  })

  it('[U96] is replaced by one other tab within five seconds of a crash', async () => {
    const { browser, a, b } = await twoTabs()
    const c = await browser.open()
    await browser.pass(60_000)
    expect([a, b, c].map((tab) => tab.state().hold)).toEqual(['editing', 'reading', 'reading'])
    a.edit('the last words')
    a.freeze()
    await browser.pass(5000)
    expect([b, c].map((tab) => tab.state().hold).sort()).toEqual(['editing', 'reading'])
    expect([b.text(), c.text(), browser.storedText()]).toEqual(Array(3).fill('the last words'))
  })

  it('[U96] is replaced at once when it leaves the lesson', async () => {
    const { browser, a, b } = await twoTabs()
    a.edit('the last words')
    await a.dispose()
    await browser.deliver()
    expect([b.text(), b.state().hold]).toEqual(['the last words', 'editing'])
  })

  it('[U96] is not replaced by a hidden tab, until that is seen', async () => {
    const { browser, a, b } = await twoTabs()
    b.view.isHidden = true
    await a.dispose()
    await browser.pass(60_000)
    expect(b.state().hold).toBe('reading')
    b.view.isHidden = false
    await browser.pass(1000)
    expect(b.state().hold).toBe('editing')
  })

  it('[U96] gives way when it wakes up after another tab has taken over', async () => {
    const { browser, a, b } = await twoTabs()
    a.freeze()
    await browser.pass(5000)
    b.edit('typed meanwhile')
    await browser.pass(500)
    a.wake()
    await browser.deliver()
    expect([a.state().hold, b.state().hold, a.text()]).toEqual(['reading', 'editing', 'typed meanwhile'])
  })

  it('[U97] passes on words that no storage has taken, which are stored once there is room', async () => {
    const { browser, a, b } = await twoTabs()
    browser.drafts.failWith = FULL
    browser.journal.write = () => {}
    a.edit('only in memory')
    await browser.pass(500)
    await b.autosave.takeOver()
    await browser.pass(500)
    expect([b.text(), b.state().save.kind]).toEqual(['only in memory', 'memory'])
    browser.drafts.failWith = null
    await browser.pass(5000)
    expect([browser.storedText(), b.state().save.kind]).toEqual(['only in memory', 'saved'])
  })

  it('[U97] causes no conflict by storing words on which the next owner has typed already', async () => {
    const { browser, a, b } = await twoTabs()
    a.edit('one')
    await b.autosave.takeOver()
    b.edit(`${b.text()} two`)
    await browser.pass(500)
    expect([a.state().hold, b.state().hold, browser.storedText()]).toEqual(['reading', 'editing', 'one two'])
  })

  it('[U96, U97] is always one tab, which has every word', async () => {
    const step = fc.tuple(fc.constantFrom('type', 'type', 'take', 'crash', 'leave', 'open', 'wait', 'fill'), fc.nat(2))
    const play = async (steps: [string, number][]) => {
      const browser = slowBrowser()
      const save = browser.drafts.save.bind(browser.drafts)
      const tabs = [await browser.open()]
      let typed = tabs[0]!.text()
      for (const [action, n] of steps) {
        const at = n % tabs.length
        const tab = tabs[at]!
        if (action === 'type' && tab.state().hold === 'editing') {
          tab.edit(`${tab.text()}x`)
          typed += 'x'
        }
        if (action === 'take') await tab.autosave.takeOver()
        if (action === 'crash' && tabs.length > 1) tabs.splice(at, 1)[0]!.freeze()
        if (action === 'leave' && tabs.length > 1) await tabs.splice(at, 1)[0]!.dispose()
        // A full storage can still be read.
        if (action === 'fill') browser.drafts.save = n === 0 ? () => Promise.reject(FULL) : save
        if (action === 'open') tabs.push(await browser.open())
        await browser.pass(action === 'wait' ? 250 * 5 ** n : 0)
        expect(tabs.filter((one) => one.state().hold !== 'reading').length).toBeLessThan(2)
      }
      browser.drafts.save = save
      await browser.pass(10_000)
      expect(tabs.filter((one) => one.state().hold === 'editing')).toHaveLength(1)
      expect(new Set([...tabs.map((one) => one.text()), browser.storedText() ?? typed])).toEqual(new Set([typed]))
    }
    await fc.assert(fc.asyncProperty(fc.array(step, { minLength: 30, maxLength: 40 }), play), { seed: 1, numRuns: 40 })
  })
})
