import { describe, expect, it } from 'vitest'
import { createStores } from '../../../src/page/stores/index.ts'
import { fakeBrowser, lesson, type FakeTab } from './fakes.ts'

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
