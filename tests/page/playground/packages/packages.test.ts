import { describe, expect, it } from 'vitest'
import { readLink } from '../../../../src/contract/link-encoding.ts'
import type { PackageInstaller } from '../../../../src/contract/packages.ts'
import { createStores } from '../../../../src/page/shell/stores/stores.ts'
import { fakeBrowser, lesson, settle } from '../../fakes.ts'
import type { ProjectStores } from '../../../../src/page/playground/stores/types.ts'

const LIST = 'orders/requirements.txt'

/** Opens a project whose list has one name a line. A name is installed once the lock has it. */
async function opened(list: string) {
  const tab = fakeBrowser().tab()
  const calls: string[] = []
  const namesIn = (text: unknown) =>
    String(text ?? '')
      .split('\n')
      .filter(Boolean)
  const installer: PackageInstaller = {
    async inspect(files) {
      calls.push(`inspect ${namesIn(files[LIST]).join()}`)
      const missing = namesIn(files[LIST]).filter((name) => !namesIn(files['faultline.lock']).includes(name))
      return { index: 'index.example', services: [], missing, problems: [] }
    },
    async install(files) {
      calls.push('install')
      const installed = namesIn(files[LIST]).map((name) => ({ name, version: '1' }))
      return { lock: String(files[LIST]), installed, problems: [], isStored: true }
    },
    add: async () => ({}),
    available: async () => ({ builtIn: [], downloaded: [] }),
  }
  const ofProjects = { readLab: tab.ports.readLab, packages: async () => installer }
  const app = createStores({ cards: [], loadLesson: async () => lesson }, { ...tab.ports, ofProjects })
  const files = { 'compose.yaml': 'services: {}\n', [LIST]: list }
  const stores = await app.openProject(await (await app.projects()).create({ name: 'Shop', files }))
  await settle()
  return { app, tab, stores, calls }
}

const promptIn = ({ packages }: ProjectStores) => packages!.getState().prompt
async function install({ packages }: ProjectStores): Promise<void> {
  await packages!.getState().install()
  await settle()
}

describe('[PG14] a project', () => {
  it('asks once the typing has stopped, and restarts its lab with the lock after installing', async () => {
    const { tab, stores, calls } = await opened('')
    calls.length = 0
    for (const typed of ['h', 'hum', 'humanize']) {
      stores.workspace.getState().edit(LIST, typed)
      tab.timers.pass(1000)
      expect(promptIn(stores)).toBeNull()
    }
    tab.timers.pass(1000)
    await settle()
    expect(calls).toEqual(['inspect humanize'])
    expect(promptIn(stores)).toMatchObject({ kind: 'question', names: ['humanize'], index: 'index.example' })
    await install(stores)
    expect(promptIn(stores)).toBeNull()
    expect(stores.run.getState().began?.files['faultline.lock']).toBe('humanize')
  })

  it('installs nothing that its question has not named', async () => {
    const { stores, calls } = await opened('humanize')
    stores.workspace.getState().edit(LIST, 'other')
    await install(stores)
    expect(calls).not.toContain('install')
  })

  it('waits for the answer before it starts, and starts without the package if told to', async () => {
    const { stores, calls } = await opened('humanize')
    expect(stores.run.getState().began).toBeNull()
    stores.packages!.getState().dismiss()
    await settle()
    expect([stores.run.getState().status, promptIn(stores)]).toEqual(['running', null])
    expect(calls).not.toContain('install')
  })

  it('in a link without a lock is installed by the receiver', async () => {
    const { app, stores } = await opened('humanize')
    const shared = await app.openSharedFolder(readLink((await stores.playground!.shareFiles()).slice('/run/'.length)))
    await settle()
    expect(shared.run.getState().began).toBeNull()
    await install(shared)
    expect(shared.run.getState().began?.files['faultline.lock']).toBe('humanize')
  })
})
