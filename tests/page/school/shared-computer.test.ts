import type { IDBPDatabase } from 'idb'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import type { Account } from '../../../src/contract/school.ts'
import { watchTab } from '../../../src/page/lab/memory/adapters/killed-tab.ts'
import { eraseStorage, sealOnErasure } from '../../../src/page/school/adapters/erase-storage.ts'
import { shareSession } from '../../../src/page/school/adapters/share-session.ts'
import { hasSharedSession, readSession, writeSession } from '../../../src/page/school/adapters/stored-session.ts'
import { listUnsyncedWork } from '../../../src/page/school/adapters/unsynced-work.ts'
import { createStores, type PageStores } from '../../../src/page/shell/stores/stores.ts'
import { connectLazily } from '../../../src/page/shared/stores/storage/connection.ts'
import {
  createLocalJournal,
  createSolvedPuzzles,
  localSettings,
} from '../../../src/page/shared/stores/storage/local.ts'
import { sealStorageWhen } from '../../../src/page/shared/stores/storage/storage.ts'
import { typedPrefix } from '../../../src/page/school/stores/typed-marks.ts'
import type { SchoolWork } from '../../../src/page/shared/stores/school/work.ts'
import { fakeWebStorage } from '../fake-web-storage.ts'
import { fakeBrowser, lesson } from '../fakes.ts'

const sessionOf = (id: string, isShared = true) => ({
  token: `token of ${id}`,
  account: { id, classes: [] } as unknown as Account,
  isShared,
})
const room = { isFull: false }
let databases: Set<string>

/** Returns a function that makes the new tab the one whose code runs. */
function newTab(): () => void {
  const own = fakeWebStorage()
  const enter = () => void vi.stubGlobal('sessionStorage', own)
  enter()
  return enter
}

beforeEach(() => {
  room.isFull = false
  databases = new Set()
  const localStorage = fakeWebStorage(room)
  vi.stubGlobal('localStorage', localStorage).stubGlobal('window', { localStorage })
  vi.stubGlobal('indexedDB', {
    databases: async () => [...databases].map((name) => ({ name })),
    deleteDatabase: (name: string) => ({
      addEventListener: (event: string, done: () => void) => event === 'success' && databases.delete(name) && done(),
    }),
  })
})
afterEach(() => {
  vi.unstubAllGlobals()
  sealStorageWhen(() => false)
})

function tabsOfOneBrowser() {
  const tabs: { enter(): void; isFrozen: boolean; channel: Parameters<typeof shareSession>[0] }[] = []
  return () => {
    const { timers } = fakeBrowser().tab()
    const postMessage = (data: unknown) => {
      for (const other of tabs.filter((one) => one !== tab && !one.isFrozen)) {
        other.enter()
        other.channel.onmessage?.call(null as never, { data } as MessageEvent)
      }
      tab.enter()
    }
    const onLate = vi.fn<() => void>()
    const channel = { onmessage: null, postMessage }
    const load = () => (tab.enter(), shareSession(channel, timers, onLate))
    const tab = { enter: newTab(), isFrozen: false, channel, timers, onLate, load }
    tabs.push(tab)
    return tab
  }
}

it('[SC182] a new tab gets the shared session, which ends in all tabs together', async () => {
  const open = tabsOfOneBrowser()
  const first = open()
  writeSession(sessionOf('one'))
  await first.load()
  const second = open()
  const loading = second.load()
  second.timers.pass(1000)
  await loading
  expect(readSession()).toMatchObject(sessionOf('one'))
  expect(JSON.stringify({ ...localStorage })).not.toContain('token of')
  writeSession(null)
  first.enter()
  sessionStorage.setItem('faultline:defence-draft', 'an answer')
  expect([readSession(), hasSharedSession(), Object.keys(sessionStorage)]).toEqual([null, false, []])
})

it('[SC182] a tab that gets no answer opens without a session, and restarts once one comes', async () => {
  const open = tabsOfOneBrowser()
  const first = open()
  writeSession(sessionOf('one'))
  first.isFrozen = true
  const second = open()
  const loading = second.load()
  second.timers.pass(1000)
  await loading
  expect([readSession(), hasSharedSession()]).toEqual([null, true])
  await first.load()
  second.enter()
  expect([readSession()?.account.id, second.onLate.mock.calls.length]).toEqual(['one', 1])
})

it.each([true, false])('[SC73] somebody can sign in and out while the storage is full (shared: %j)', (isShared) => {
  newTab()
  room.isFull = true
  writeSession(sessionOf('one', isShared))
  expect(readSession()).toMatchObject(sessionOf('one', isShared))
  writeSession(null)
  expect(readSession()).toBeNull()
})

/** Stores every kind of work, and returns its names. */
function storeWork(owner: string): string[] {
  const [after, before] = owner === '' ? ['', ''] : [`:${owner}`, `${owner}:`]
  const names = ['', '-projects', '-versions', '-checkpoints'].map((kind) => `faultline${kind}${after}`)
  const keys = [
    ...['journal', 'answers', 'variant', 'sitting'].map((kind) => `faultline:${kind}:${before}part/lesson`),
    ...['today:clock', 'defence:part/lesson'].map((name) => `faultline:sitting:${before}${name}`),
    ...['passes', 'puzzles', 'backups'].map((kind) => `faultline:${kind}${after}`),
  ]
  for (const name of names) databases.add(name)
  for (const key of keys) localStorage.setItem(key, '[]')
  return [...names, ...keys]
}

it.each(['', null])('[SC183] erases all that is nobody else’s (the guest: %j)', async (guest) => {
  newTab()
  writeSession(sessionOf('id-2', false))
  writeSession(sessionOf('id-1'))
  const ofGuest = storeWork('')
  const others = [...storeWork('school id-2'), ...storeWork('/course/'), ...(guest === null ? ofGuest : [])]
  storeWork('school id-1')
  for (const id of ['id-1', 'id-2']) localStorage.setItem(`${typedPrefix(id)}class:answers:1`, '"Yes."')
  others.push(`${typedPrefix('id-2')}class:answers:1`)
  for (const name of ['faultline-folders', 'faultline-packages', 'faultline-sandbox']) databases.add(name)
  for (const key of ['settings', 'school-class', 'folder:f', 'class-lessons:id-1', 'a-new-kind'])
    localStorage.setItem(`faultline:${key}`, '{}')
  localStorage.setItem('another-site', '')
  sessionStorage.setItem('faultline:defence-draft', 'an answer')
  await eraseStorage({ account: 'id-1', guest }, () => 'new')
  expect(new Set([...databases, ...Object.keys(localStorage), ...Object.keys(sessionStorage)])).toEqual(
    new Set([...others, 'faultline-sandbox', 'faultline:erasure', 'faultline:school-session', 'another-site']),
  )
  expect(readSession()?.account.id).toBe('id-2')
})

it('[SC183] a tab that has missed the erasure stores nothing afterwards', async () => {
  newTab()
  writeSession(sessionOf('id-1', false))
  sealOnErasure()
  await eraseStorage({ account: 'id-1', guest: '' }, () => 'new')
  createLocalJournal('school id-1').write(lesson.id, [])
  localSettings.write({ name: 'Learner One' })
  const use = connectLazily(async () => (databases.add('faultline:school id-1'), {} as IDBPDatabase))
  await expect(use(async () => {})).rejects.toThrow('erased')
  expect([...databases, ...Object.keys(localStorage)]).toEqual(['faultline:erasure'])
})

it('[K26] a tab that restarts after an erasure does not seem to have been killed', async () => {
  const page = Object.assign(new EventTarget(), { localStorage })
  vi.stubGlobal('window', page).stubGlobal('document', page).stubGlobal('navigator', {})
  vi.stubGlobal('addEventListener', page.addEventListener.bind(page))
  newTab()
  sealOnErasure()
  await watchTab()
  await eraseStorage({ account: 'id-1', guest: '' }, () => 'new')
  expect(Object.keys(localStorage)).toContain('faultline:running-tab')
  page.dispatchEvent(new Event('pagehide'))
  expect(Object.keys(localStorage)).toEqual(['faultline:erasure'])
})

it('[SC74] names each kind of work that the school does not keep', async () => {
  const browser = fakeBrowser()
  const { ports } = browser.tab()
  ports.drafts.ids = async () => [...browser.drafts.stored.keys()]
  ports.solvedPuzzles = createSolvedPuzzles('school id-1')
  const school = { store: { getState: () => sessionOf('id-1') } }
  const app = {
    ...createStores({ cards: [lesson], loadLesson: async () => lesson }, ports),
    school,
  } as unknown as PageStores
  const work = { sync: async () => {}, store: { getState: () => ({ isSaved: true, problem: '', refused: {} }) } }
  const list = () => listUnsyncedWork(app, work as unknown as SchoolWork, { listUnsaved: async () => [] })
  localStorage.setItem('faultline:sitting:school id-1:defence:part/finished', 'null')
  expect(await list()).toEqual([])

  ports.solvedPuzzles.add(['lost-update'])
  browser.drafts.stored.set('shared/a', { lessonId: 'shared/a', version: 1, edits: { a: '' }, open: [], active: '' })
  localStorage.setItem('faultline:sitting:school id-1:defence:part/lesson', '{}')
  localStorage.setItem(`${typedPrefix('id-1')}class:answers:1`, '"Yes."')
  localStorage.setItem('faultline:folder:f', '{}')
  expect((await list()).join('\n')).toMatch(/puzzles.*\n.*shared lessons.*\n.*defence.*\nMarks.*\n.*folder/)
})
