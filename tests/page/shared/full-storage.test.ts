import { afterEach, expect, it, vi } from 'vitest'
import { createStores } from '../../../src/page/shell/stores/stores.ts'
import {
  createAnswerStorage,
  createLocalJournal,
  createActivityStorage,
  createSolvedPuzzles,
} from '../../../src/page/shared/stores/storage/local.ts'
import { createPatientStorage } from '../../../src/page/shared/stores/storage/patient-storage.ts'
import { readIncidents, recordIncident } from '../../../src/page/sittings/stores/incident-history.ts'
import { addStudyDays, readStudyDays } from '../../../src/page/shared/stores/progress/study-days.ts'
import { fakeWebStorage } from '../fake-web-storage.ts'
import { fakeBrowser, lesson, settle } from '../fakes.ts'

afterEach(() => void vi.unstubAllGlobals())

const result = (points: number) => ({ lessonId: lesson.id, passed: [], total: 3, points, pointsMax: 3 })

function openPage(browser = fakeBrowser()) {
  const { ports, timers } = browser.tab()
  const app = createStores({ cards: [], loadLesson: async () => lesson }, ports)
  const wait = async () => {
    timers.pass(5000)
    for (let i = 0; i < 3; i++) await settle()
  }
  return { browser, ports, app, wait, progress: () => app.progress.getState() }
}

it('[U98] stores refused edits without another keystroke', async () => {
  const { browser, app, wait } = openPage()
  const { workspace } = await app.openLesson(lesson)
  browser.drafts.failWith = new DOMException('full', 'QuotaExceededError')
  workspace.getState().edit('orders/main.py', 'mine')
  await wait()
  await wait()
  expect(workspace.getState().save.kind).toBe('memory')
  browser.drafts.failWith = null
  await wait()
  expect(browser.drafts.stored.get(lesson.id)?.edits).toEqual({ 'orders/main.py': 'mine' })
  expect(workspace.getState().save.kind).toBe('saved')
})

it('[U98] shows the stored draft once a blocked storage can be read', async () => {
  const { browser, app, wait } = openPage()
  const edits = { 'orders/main.py': 'mine' }
  browser.drafts.stored.set(lesson.id, { lessonId: lesson.id, version: 3, edits, open: [], active: '' })
  browser.drafts.failWith = new DOMException('no', 'SecurityError')
  const { workspace } = await app.openLesson(lesson)
  await wait()
  browser.drafts.failWith = null
  await wait()
  expect(workspace.getState()).toMatchObject({ files: edits, save: { kind: 'saved' } })
})

it('[U98] stores a refused result later, and says so until then', async () => {
  const { browser, progress, wait } = openPage()
  browser.progressFails = true
  await progress().merge([result(2)])
  await wait()
  browser.progressFails = false
  await progress().tick('other/lesson', 'step')
  expect(progress().problem).toContain('not stored')
  await wait()
  expect([browser.progress.get(lesson.id)?.points, progress().problem]).toEqual([2, ''])
})

it('[U98] replaces no better result that could not be read', async () => {
  const { browser, ports, progress, wait } = openPage()
  browser.progress.set(lesson.id, result(2))
  const { load } = ports.progress
  ports.progress.load = () => Promise.reject(new Error('lost'))
  await progress().load()
  await progress().merge([result(1)])
  ports.progress.load = load
  await wait()
  expect([browser.progress.get(lesson.id)?.points, progress().byLesson[lesson.id]?.points]).toEqual([2, 2])
  expect(progress().problem).toBe('')
})

it('[U98] stores a refused version later', async () => {
  const { browser, app, wait } = openPage()
  const versions = await (await app.openLesson(lesson)).versions!()
  browser.versions.fails = true
  await versions.getState().keep({ ...lesson.start, 'orders/main.py': 'mine' }, null)
  browser.versions.fails = false
  await wait()
  expect(browser.versions.stored.get(lesson.id)).toMatchObject([{ edits: { 'orders/main.py': 'mine' } }])
  expect(versions.getState().problem).toBe('')
})

function fullLocalStorage() {
  const room = { isFull: true }
  vi.stubGlobal('window', { localStorage: fakeWebStorage(room) })
  const { timers } = fakeBrowser().tab()
  return { room, timers, local: createPatientStorage(timers) }
}

it('[U98] stores answers, puzzles, incidents and days of study later, and says so until then', () => {
  const { room, timers, local } = fullLocalStorage()
  const incident = { day: '2026-12-20', passed: true }
  createAnswerStorage('', local).write(lesson.id, ['Yes'])
  createSolvedPuzzles('', local).add(['first'])
  createSolvedPuzzles('', local).add(['second'])
  recordIncident(createActivityStorage('', local), incident)
  addStudyDays(createActivityStorage('', local), [incident.day])
  timers.pass(5000)
  expect(local.isWaiting.getState()).toBe(true)
  room.isFull = false
  timers.pass(5000)
  expect(local.isWaiting.getState()).toBe(false)
  const sittings = createActivityStorage()
  expect([createAnswerStorage().read(lesson.id), createSolvedPuzzles().read()]).toEqual([['Yes'], ['first', 'second']])
  expect([readIncidents(sittings), readStudyDays(sittings)]).toEqual([[incident], [incident.day]])
})

it('[U98] lets no refused value replace what another tab has stored since', () => {
  const { room, timers, local } = fullLocalStorage()
  createAnswerStorage('', local).write(lesson.id, ['earlier'])
  room.isFull = false
  createAnswerStorage().write(lesson.id, ['later'])
  timers.pass(5000)
  expect(createAnswerStorage().read(lesson.id)).toEqual(['later'])
})

it('[U98] keeps edits that no storage takes, when the learner leaves the lesson and returns', async () => {
  fullLocalStorage()
  const { browser, ports, app } = openPage()
  ports.journal = createLocalJournal()
  browser.drafts.save = () => Promise.reject(new DOMException('full', 'QuotaExceededError'))
  const first = await app.openLesson(lesson)
  first.workspace.getState().edit('orders/main.py', 'mine')
  await first.dispose()
  expect((await app.openLesson(lesson)).workspace.getState().files['orders/main.py']).toBe('mine')
})
