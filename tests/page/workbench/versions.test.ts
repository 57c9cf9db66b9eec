import { describe, expect, it, vi } from 'vitest'
import type { CheckResult } from '../../../src/contract/grade.ts'
import { createStores } from '../../../src/page/shell/stores/stores.ts'
import { MAX_VERSIONS } from '../../../src/page/workbench/versions/stores/merge.ts'
import { fakeRuntime } from '../fake-runtime.ts'
import { fakeBrowser, lesson } from '../fakes.ts'

const MAIN = 'orders/main.py'

const resultOf = (id: string, outcome: CheckResult['outcome']): CheckResult => ({
  ...{ id, title: id, seed: 1, outcome, points: 1, hidden: false },
  ...{ message: '', explanation: '', hint: '', events: [], at: 0, hash: '' },
})

let clock = 0

/** Opens the lesson in a new tab. Its second check passes if the main file starts with "good". */
async function open(browser = fakeBrowser()) {
  const runtime = fakeRuntime({
    async check({ run }) {
      if (run.files[MAIN] === 'unread') throw new Error('The sandbox is gone.')
      const isGood = String(run.files[MAIN]).startsWith('good')
      const results = [resultOf('one', 'passed'), resultOf('two', isGood ? 'passed' : 'failed')]
      return { results, points: isGood ? 2 : 1, pointsMax: 2, error: '' }
    },
  })
  const ports = { ...browser.tab(runtime).ports, now: () => ++clock }
  const app = createStores({ cards: [], loadLesson: async () => lesson }, ports)
  await app.progress.getState().load()
  const stores = await app.openLesson(lesson)
  const store = await stores.versions!()
  await store.getState().load()
  const versions = () => store.getState().versions
  const edit = (text: string) => stores.workspace.getState().edit(MAIN, text)
  return {
    ...stores,
    app,
    browser,
    store,
    edit,
    versions,
    main: () => stores.workspace.getState().files[MAIN],
    listed: () => versions().map(({ outcome, edits }) => `${outcome} ${String(edits[MAIN])}`),
    async check(text: string) {
      const before = clock
      edit(text)
      await stores.checks.getState().run()
      await vi.waitFor(() => expect(versions()[0]?.at).toBeGreaterThan(before), { interval: 1 })
      await store.getState().load()
    },
  }
}

describe('[U58] the versions of a lesson', () => {
  it('are kept by every Check, once for the same files, and are there on the next visit', async () => {
    const first = await open()
    for (const text of ['bad', 'good', 'worse', 'bad']) await first.check(text)
    await first.check('unread')
    await first.dispose()
    const { listed, versions } = await open(first.browser)
    expect(listed()).toEqual(['unchecked unread', 'failed bad', 'failed worse', 'passed good'])
    expect(versions()[1]).toMatchObject({ passed: 1, total: 2 })
  })

  it('have a limit, which never drops the last one that passed', async () => {
    const { check, browser } = await open()
    await check('good 1')
    await check('good 2')
    for (let i = 1; i <= MAX_VERSIONS + 3; i++) await check(`bad ${i}`)
    const stored = browser.versions.stored.get(lesson.id)!.map(({ edits }) => edits[MAIN])
    expect(stored).toHaveLength(MAX_VERSIONS)
    expect([stored[0], ...stored.slice(-2)]).toEqual([`bad ${MAX_VERSIONS + 3}`, 'bad 5', 'good 2'])
  })

  it('restore added and deleted files too, and that can be undone, even after a reload', async () => {
    const { check, edit, workspace, store, versions, browser, dispose } = await open()
    workspace.getState().add('orders/old.py', 'old')
    await check('good')
    const passing = workspace.getState().files
    workspace.getState().remove('orders/old.py')
    workspace.getState().add('orders/new.py', 'new')
    edit('never checked')
    const unchecked = workspace.getState().files

    const [version] = versions()
    expect(store.getState().restore(version!)).toBe('restored')
    expect(workspace.getState().files).toEqual(passing)
    expect(store.getState().restore(version!)).toBe('same')
    expect(workspace.getState().bringBack(workspace.getState().lost.at(-1)!)).toBe('')
    expect(workspace.getState().files).toEqual(unchecked)

    store.getState().restore(version!)
    await dispose()
    const later = await open(browser)
    expect(later.listed()).toEqual(['replaced never checked', 'passed good'])
    later.store.getState().restore(later.versions()[0]!)
    expect(later.workspace.getState().files).toEqual(unchecked)
  })

  it('are not restored while another tab edits the lesson', async () => {
    const { check, edit, workspace, store, versions, main } = await open()
    await check('good')
    edit('bad')
    workspace.setState({ hold: 'reading' })
    expect([store.getState().restore(versions()[0]!), main()]).toEqual(['held', 'bad'])
  })

  it('include the files that passed before there were versions', async () => {
    const { check, browser, dispose } = await open()
    await check('good')
    await vi.waitFor(() => expect(browser.progress.get(lesson.id)?.work).toBeDefined())
    await dispose()
    browser.versions.stored.clear()
    expect((await open(browser)).listed()).toEqual(['passed good'])
  })

  it('last as long as the page if the browser refuses them, and say so', async () => {
    const { check, browser, store, listed } = await open()
    browser.versions.fails = true
    await check('bad')
    expect(listed()).toEqual(['failed bad'])
    expect(store.getState().problem).toContain('only while this page is open')
    browser.versions.fails = false
    await check('worse')
    expect([browser.versions.stored.get(lesson.id)!.length, store.getState().problem]).toEqual([2, ''])
  })

  it('[K18] [K19] are in a backup, and join those of the browser that restores it', async () => {
    const [home, work] = [await open(), await open()]
    await home.check('bad at home')
    await work.check('bad at work')
    const backup = await home.app.saveProgress()
    expect((await work.app.loadProgress(backup)).versions).toEqual([lesson.id])
    expect((await work.app.loadProgress(backup)).versions).toEqual([])
    await work.store.getState().load()
    expect(work.listed()).toEqual(['failed bad at work', 'failed bad at home'])
  })
})
