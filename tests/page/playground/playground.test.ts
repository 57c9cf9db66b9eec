import { describe, expect, it } from 'vitest'
import type { LabEvent } from '../../../src/contract/events.ts'
import { readLink } from '../../../src/contract/link-encoding.ts'
import { createStores } from '../../../src/page/shell/stores/stores.ts'
import type { NewProject } from '../../../src/page/playground/stores/types.ts'
import { copyAsProject } from '../../../src/page/playground/stores/copy.ts'
import type { Unnumbered } from '../fake-runtime.ts'
import { fakeBrowser, lesson, settle, type FakeTab } from '../fakes.ts'

const FILES = { 'compose.yaml': 'services: {}\n', 'orders/main.py': 'app = 1\n' }
const appIn = (tab: FakeTab) => createStores({ cards: [], loadLesson: async () => lesson }, tab.ports)

describe('[PG1] a project', () => {
  it('keeps an edit that its tab had no time to store', async () => {
    const browser = fakeBrowser()
    const tab = browser.tab()
    const app = appIn(tab)
    const id = await (await app.projects()).create({ name: 'Shop', files: FILES })
    ;(await app.openProject(id)).workspace.getState().edit('orders/main.py', 'app = 2\n')
    tab.end()

    const next = appIn(browser.tab())
    const edited = { ...FILES, 'orders/main.py': 'app = 2\n' }
    expect((await (await next.projects()).read(id))?.files).toEqual(edited)
    expect((await next.openProject(id)).workspace.getState().files).toEqual(edited)
  })

  it('gets a name of its own, on one line', async () => {
    const projects = await appIn(fakeBrowser().tab()).projects()
    for (const name of ['Shop', ' Shop\n', '', 'Shop']) await projects.create({ name, files: FILES })
    expect((await projects.list()).map(({ name }) => name)).toEqual(['Shop', 'Shop 2', 'Untitled', 'Shop 3'])
  })

  it('that another browser has stored is explained', async () => {
    await expect(appIn(fakeBrowser().tab()).openProject('abc')).rejects.toThrow('press Share')
  })
})

const CHECK = { 'checks/test_orders.py': 'def test_orders(lab): ...\n' }
const linkIn = (path: string) => readLink(path.slice('/run/'.length))

async function opened(project: NewProject) {
  const tab = fakeBrowser().tab()
  const worlds: string[] = []
  tab.ports.loadWorld = async (id) => void worlds.push(id)
  const app = appIn(tab)
  const stores = await app.openProject(await (await app.projects()).create(project))
  await settle()
  return { stores, worlds, runtime: tab.runtime }
}

async function received(path: string, waits = false) {
  const tab = fakeBrowser().tab()
  const stores = await appIn(tab).openSharedFolder(linkIn(path), { waits })
  await settle()
  return { stores, runtime: tab.runtime }
}

describe('[PG2] a copy of a lesson', () => {
  it('has the learner’s files, the checks, the saved requests and the outside world', async () => {
    const original = await appIn(fakeBrowser().tab()).openLesson({ ...lesson, checks: CHECK })
    original.workspace.getState().edit('orders/main.py', 'mine')
    const { stores, worlds } = await opened(copyAsProject(original))
    expect(stores.workspace.getState().files).toMatchObject({ ...CHECK, 'orders/main.py': 'mine' })
    expect(stores.lesson.requests).toEqual(lesson.requests)
    expect(worlds).toEqual([lesson.id])
  })
})

describe('[PG3] a link to a project', () => {
  it('without a run starts the services afresh, and keeps the checks from them', async () => {
    const { stores } = await opened({ name: 'Shop', files: { ...FILES, ...CHECK } })
    const other = await received(await stores.playground!.shareFiles())
    expect(other.stores.lesson).toMatchObject({ title: 'Shop', checks: CHECK })
    expect(other.stores.run.getState()).toMatchObject({ status: 'running', pace: { mode: 'paced' } })
    expect(other.stores.run.getState().began?.files).toEqual(FILES)
  })

  it('[PG4] with a run replays the files that ran, and its fork has the later edits too', async () => {
    const { stores, runtime } = await opened({ name: 'Shop', files: { ...FILES, ...CHECK }, lesson: lesson.id })
    runtime.last().emit({ kind: 'stdout', t: 1e9, process: 'orders', text: 'up' } as Unnumbered<LabEvent>)
    stores.workspace.getState().edit('compose.yaml', 'services: {later: {}}\n')
    const other = await received(await stores.share())
    expect(other.stores.run.getState().began?.files).toEqual(FILES)
    expect(copyAsProject(other.stores)).toEqual({
      name: 'Shop',
      lesson: lesson.id,
      files: stores.workspace.getState().files,
    })
  })

  it('is refused if no page could open it', async () => {
    const { stores } = await opened({ name: 'Shop', files: { ...FILES, 'data.csv': '0,0\n'.repeat(1_100_000) } })
    await expect(stores.playground!.shareFiles()).rejects.toThrow('larger than 4 MB')
  })

  it('[PG5] that is embedded knows its lab, but does not start it', async () => {
    const { stores } = await opened({ name: 'Shop', files: FILES })
    const { run } = (await received(await stores.playground!.shareFiles(), true)).stores
    expect(run.getState()).toMatchObject({ status: 'idle', lab: { name: 'sample' } })
  })
})
