import { describe, expect, it, vi } from 'vitest'
import { createStores } from '../../../src/page/shell/stores/stores.ts'
import { followProseLink } from '../../../src/page/lesson/prose-links.ts'
import { sendNow } from '../../../src/page/workbench/ensure-lab.ts'
import { fakeBrowser, lesson, settle } from '../fakes.ts'
import { fakeRuntime } from '../fake-runtime.ts'

const saved = lesson.faults[0]!
const linkTo = (dataset: Record<string, string>) =>
  ({ dataset, getAttribute: () => '#' }) as unknown as HTMLAnchorElement

/** Opens a lab at 3 s, with the saved fault active since 2 s. */
async function open(returns: boolean) {
  const runtime = fakeRuntime({ returns })
  const stores = await createStores(
    { cards: [], loadLesson: async () => lesson },
    fakeBrowser().tab(runtime).ports,
  ).openLesson(lesson)
  await stores.run.getState().start()
  const lab = runtime.last()
  lab.emit(
    {
      kind: 'process.start',
      t: 0,
      process: 'orders',
      service: 'orders',
      command: 'uvicorn',
      ip: '10.0.0.1',
      generation: 1,
    },
    { kind: 'process.ready', t: 1e9, process: 'orders', port: 8001 },
  )
  lab.emit({ kind: 'fault.arm', t: 2e9, process: '', id: 'fault-1', spec: saved.spec, scope: saved.scope })
  lab.clock(3e9)
  await settle()
  return { stores, lab, click: (dataset: Record<string, string>) => followProseLink(linkTo(dataset), stores) }
}

describe('[U16] a link in a lesson\u2019s text', () => {
  it('acts at the moment that is looked at: a fault that was not active there is injected', async () => {
    const { stores, lab, click } = await open(true)
    stores.ui.getState().setCursor(1.5e9)
    expect(click({ fault: saved.name })).toBe(true)
    expect(lab.places).toMatchObject([{ t: 1.5e9 }])
    expect(lab.commands).toMatchObject([{ type: 'arm', id: saved.name }])
  })

  it('acts on the present where that is what is looked at', async () => {
    const { lab, click } = await open(true)
    click({ fault: saved.name })
    expect([lab.places, lab.commands]).toEqual([[], [{ type: 'clear', id: 'fault-1' }]])
  })

  it('shows the present first where the lab cannot go back in time', async () => {
    const { stores, lab, click } = await open(false)
    stores.ui.getState().setCursor(1.5e9)
    click({ fault: saved.name })
    expect(stores.ui.getState().cursor).toBeNull()
    expect(lab.commands).toEqual([{ type: 'clear', id: 'fault-1' }])
  })

  it('finds a function wherever the learner has moved it', async () => {
    const { stores, click } = await open(true)
    const link = { file: 'orders/main.py', name: 'pay', line: '1' }
    stores.workspace.getState().edit(link.file, 'def payment():\n    pass\n\n\nasync def pay(\n')
    click(link)
    await vi.dynamicImportSettled()
    expect(stores.ui.getState().reveal).toMatchObject({ path: link.file, line: 5 })
  })

  it('follows a line of the starter through edits, also for a name that has gone', async () => {
    const { stores, click } = await open(true)
    const file = 'orders/main.py'
    stores.workspace.getState().edit(file, `# One.\n# Two.\n${stores.lesson.start[file] as string}`)
    for (const link of [{ line: '1' }, { line: '1', name: 'refund' }] as Record<string, string>[]) {
      stores.ui.getState().revealCode(file, 1)
      click({ file, ...link })
      await vi.dynamicImportSettled()
      expect(stores.ui.getState().reveal).toMatchObject({ path: file, line: 3 })
    }
  })

  it('changes nothing about the moment when it only shows something', async () => {
    const { stores, lab, click } = await open(true)
    stores.ui.getState().setCursor(1.5e9)
    click({ panel: 'traces' })
    expect(stores.ui.getState()).toMatchObject({ panel: 'traces', cursor: 1.5e9 })
    expect(lab.places).toEqual([])
  })
})

it('[D62] a saved request gets a value from an earlier response, and a typed one does not', async () => {
  const { stores, lab } = await open(true)
  const body = { text: '{"id": "o-7"}', size: 13 }
  const exchange = { exchange: 1, conn: 1, from: 'client', to: 'orders', sent: 3e9, request: 'r' }
  lab.emit({ kind: 'http.response', t: 3e9, process: 'client', status: 201, headers: [], body, ...exchange })
  await settle()
  const request = { method: 'POST', url: 'http://orders:8001/pay', headers: [], body: '{{id}}' }
  for (const name of ['Pay', '']) sendNow(stores, { ...request, name })
  expect(lab.commands).toMatchObject([{ request: { body: 'o-7' } }, { request: { body: '{{id}}' } }])
})
