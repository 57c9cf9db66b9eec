import { describe, expect, it, vi } from 'vitest'
import { createStore } from 'zustand/vanilla'
import type { Lesson } from '../../../src/contract/lesson.ts'
import type { LocateRequest, Location } from '../../../src/contract/location.ts'
import { createStores } from '../../../src/page/shell/stores/stores.ts'
import { checkResult, fakeRuntime } from '../fake-runtime.ts'
import { fakeBrowser, lesson } from '../fakes.ts'

const FILE = 'orders/main.py'
const FOUND: Location = {
  places: [{ target: { file: FILE, from: 1, to: 2, name: 'f', kind: 'function' }, bypassed: [], inSolution: 'f' }],
  checks: ['a'],
  changed: {},
}

async function open({ changes = {} as Partial<Lesson>, isBatteryLow = false } = {}) {
  const results = [checkResult('a', 'failed')]
  const runtime = fakeRuntime({ check: async () => ({ results, points: 0, pointsMax: 1, error: '' }) })
  const searches: LocateRequest[] = []
  const locate = (request: LocateRequest) => {
    searches.push(request)
    return new Promise<null>(() => {})
  }
  const backgroundWork = createStore(() => ({ isHidden: false, isBatteryLow }))
  const ports = { ...fakeBrowser().tab(runtime).ports, locate, backgroundWork }
  const app = createStores({ cards: [], loadLesson: async () => lesson }, ports)
  const stores = await app.openLesson({ ...lesson, ...changes })
  const edit = (text: string) => stores.workspace.getState().edit(FILE, text)
  const check = async () => {
    await stores.checks.getState().run()
    await vi.dynamicImportSettled()
  }
  const ask = async (step: 'hint' | 'function' | 'line') => {
    stores.ui.getState().askForHelp('a', step)
    await vi.dynamicImportSettled()
  }
  return {
    ...stores,
    app,
    searches,
    edit,
    check,
    ask,
    running: () => searches.filter(({ signal }) => !signal!.aborted),
  }
}

describe('[G72] the search for a mistake', () => {
  it('begins after the verdict, pauses at an edit, and goes on with the checked files when asked', async () => {
    const { edit, check, ask, searches, running, checks } = await open()
    edit('mine')
    await check()
    expect(running()).toHaveLength(1)
    edit('mine, edited')
    await ask('hint')
    expect(running()).toEqual([])
    await ask('function')
    expect(running()).toMatchObject([{ request: { run: { files: { [FILE]: 'mine' } } } }])
    expect(searches[1]!.memory).toBe(searches[0]!.memory)
    searches[1]!.onFound!(FOUND)
    expect(checks.getState().locating).toEqual({ location: FOUND, isOver: false })
    // Nobody has asked for the line yet.
    expect(running()).toEqual([])
    await ask('line')
    expect(running()).toHaveLength(1)
  })

  it('ends before the next Check begins, and its place has to be asked for again', async () => {
    const { edit, check, ask, searches, checks, ui } = await open()
    edit('mine')
    await check()
    await ask('line')
    const checking = checks.getState().run()
    expect(searches[0]!.signal!.aborted).toBe(true)
    await checking
    searches[0]!.onFound!(FOUND)
    expect(checks.getState().locating?.location).toBeNull()
    expect(ui.getState().help).toEqual({ a: 'hint' })
  })

  it('waits to be asked on a low battery, and ends with the lesson', async () => {
    const stores = await open({ isBatteryLow: true })
    stores.edit('mine')
    await stores.check()
    expect(stores.searches).toEqual([])
    await stores.ask('function')
    expect(stores.running()).toHaveLength(1)
    await stores.dispose()
    expect(stores.running()).toEqual([])
  })

  it('is not offered for the starter', async () => {
    const { check, checks } = await open()
    await check()
    expect(checks.getState().locating).toBeNull()
  })

  it.each<[Partial<Lesson>, boolean[]]>([
    [{}, [false]],
    [{ hidesSolution: true }, [true]],
    [{ hidesSolution: true, help: 'line' }, [false]],
    [{ help: 'hint' }, []],
  ])('[D11] goes as far as the course allows: %j', async (changes, stopsAtFunction) => {
    const { edit, check, searches } = await open({ changes })
    edit('mine')
    await check()
    expect(searches.map((one) => one.stopsAtFunction)).toEqual(stopsAtFunction)
  })
})

it('[U80] the use of a solution outlasts better results and a backup, and is not noted after a pass', async () => {
  const { app } = await open()
  const { record, noteSolutionUsed } = app.progress.getState()
  const passed = { results: [checkResult('a', 'passed')], points: 1, pointsMax: 1, error: '' }
  await noteSolutionUsed('a/before')
  for (const id of ['a/before', 'a/after']) await record(id, passed)
  await noteSolutionUsed('a/after')
  const { app: other } = await open()
  await other.loadProgress(await app.saveProgress())
  const { byLesson } = other.progress.getState()
  expect([byLesson['a/before']?.usedSolution, byLesson['a/after']?.usedSolution]).toEqual([true, undefined])
})
