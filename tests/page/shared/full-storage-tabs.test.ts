import * as fakeIndexedDb from 'fake-indexeddb'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { createStores } from '../../../src/page/shell/stores/stores.ts'
import type { TabChannel } from '../../../src/page/shared/stores/storage/types.ts'
import { openDatabase } from '../../../src/page/shared/stores/storage/database.ts'
import { createLocalJournal, createPassJournal } from '../../../src/page/shared/stores/storage/local.ts'
import { createPatientStorage, type RefusalMessage } from '../../../src/page/shared/stores/storage/patient-storage.ts'
import { createProgress } from '../../../src/page/shared/stores/progress/progress.ts'
import { checkResult } from '../fake-runtime.ts'
import { fakeWebStorage } from '../fake-web-storage.ts'
import { fakeBrowser, lesson, settle } from '../fakes.ts'

const room = { isFull: true }
const listeners = new Set<(message: RefusalMessage) => void>()

beforeEach(() => {
  room.isFull = true
  listeners.clear()
  vi.stubGlobal('window', { localStorage: fakeWebStorage(room) })
})
afterEach(() => void vi.unstubAllGlobals())

/** A tab's localStorage. As in a browser, the tab does not hear its own messages. */
function openStorage() {
  let own: unknown
  const tabs: TabChannel<RefusalMessage> = {
    post: (message) => listeners.forEach((hear) => hear !== own && hear(structuredClone(message))),
    listen: (hear) => (listeners.add((own = hear)), () => {}),
  }
  return createPatientStorage(undefined, tabs)
}

it('[U98] a refused value can be read in every tab, and any of them stores it', () => {
  const [first, second] = [openStorage(), openStorage()]
  first.write('clock', { isPaused: true })
  expect(second.read('clock')).toEqual({ isPaused: true })
  const third = openStorage()
  expect(third.read('clock')).toEqual({ isPaused: true })
  room.isFull = false
  third.storeRefused()
  expect(createPatientStorage().read('clock')).toEqual({ isPaused: true })
})

it('[U98] a refused value that one tab removes does not come back from another', () => {
  const [first, second] = [openStorage(), openStorage()]
  first.write('journal', ['step'])
  first.remove('journal')
  room.isFull = false
  second.storeRefused()
  expect([first.read('journal'), second.isWaiting.getState()]).toEqual([undefined, false])
})

it('[U97] a tab that types as soon as it has taken over keeps the other’s refused words', async () => {
  const browser = fakeBrowser()
  browser.drafts.save = () => Promise.reject(new DOMException('full', 'QuotaExceededError'))
  async function open() {
    const ports = { ...browser.tab().ports, journal: createLocalJournal('', '', openStorage()) }
    return createStores({ cards: [], loadLesson: async () => lesson }, ports).openLesson(lesson)
  }
  const [first, second] = [await open(), await open()]
  first.workspace.getState().edit('orders/main.py', 'one')
  const stop = second.workspace.subscribe(({ hold, files, edit }) => {
    if (hold !== 'editing') return
    stop()
    edit('orders/main.py', `${files['orders/main.py'] as string} two`)
  })
  await second.autosave.takeOver()
  await settle()
  expect(second.workspace.getState()).toMatchObject({ files: { 'orders/main.py': 'one two' }, lost: [] })
})

const verdict = (outcome: 'passed' | 'failed') => ({
  results: [checkResult('checks/test.py::test_it', outcome)],
  points: outcome === 'passed' ? 10 : 0,
  pointsMax: 10,
  error: '',
})

it('[U95] a failure that another tab stores at the same moment does not replace a pass', async () => {
  for (const [name, value] of Object.entries(fakeIndexedDb)) vi.stubGlobal(name, value)
  vi.stubGlobal('indexedDB', new fakeIndexedDb.IDBFactory())
  const tabs = [openDatabase().progress, openDatabase().progress]
  for (const storage of tabs) await storage.load()
  const [first, second] = tabs.map((storage) => createProgress(storage, () => 0).getState())
  await Promise.all([first!.record(lesson.id, verdict('passed')), second!.record(lesson.id, verdict('failed'))])
  expect(await openDatabase().progress.load()).toMatchObject([{ points: 10 }])
})

it('[U95] a pass outlives a tab that closes before the database has it', async () => {
  room.isFull = false
  const browser = fakeBrowser()
  const storage = { ...browser.tab().ports.progress, journal: createPassJournal() }
  const closing = createProgress({ ...storage, update: () => new Promise(() => {}) }, () => 7)
  void closing.getState().record(lesson.id, verdict('passed'))
  await createProgress(storage, () => 8)
    .getState()
    .load()
  expect(browser.progress.get(lesson.id)).toMatchObject({ points: 10, finished: 7, aid: 'none' })
  expect(Object.keys(window.localStorage)).toEqual([])
})
