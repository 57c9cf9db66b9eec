import { describe, expect, it } from 'vitest'
import { toFileBytes, getFileText } from '../../../src/contract/files.ts'
import { createStores } from '../../../src/page/shell/stores/stores.ts'
import type { LessonProgress } from '../../../src/page/shared/stores/ports.ts'
import { readProgress, writeProgress } from '../../../src/page/device/backup/stores/progress-file.ts'
import { buildRecordFiles } from '../../../src/page/certificates/stores/record-files.ts'
import { backupText } from '../../../src/page/device/backup/backup-text.ts'
import { checkResult, fakeRuntime } from '../fake-runtime.ts'
import { fakeBrowser, lesson, settle } from '../fakes.ts'

const passed = (points: number, more: Partial<LessonProgress> = {}): LessonProgress => ({
  lessonId: lesson.id,
  passed: ['a'],
  total: 1,
  points,
  pointsMax: 5,
  ...more,
})
const begun = (points: number, more: Partial<LessonProgress> = {}): LessonProgress => ({
  ...passed(points),
  passed: [],
  ...more,
})

async function open(stored: LessonProgress | null = null, browser = fakeBrowser()) {
  if (stored !== null) browser.progress.set(stored.lessonId, stored)
  const runtime = fakeRuntime({
    check: async () => ({
      results: [checkResult('a', 'passed', 1), checkResult('a', 'passed', 2)],
      points: 5,
      pointsMax: 5,
      error: '',
    }),
  })
  const app = createStores({ cards: [lesson], loadLesson: async () => lesson }, browser.tab(runtime).ports)
  await app.progress.getState().load()
  return { app, browser, progress: () => app.progress.getState().byLesson[lesson.id] }
}

describe('[K4] progress', () => {
  it('keeps the day and the work of a pass', async () => {
    const { app, progress } = await open()
    const stores = await app.openLesson(lesson)
    stores.workspace.getState().edit('orders/main.py', 'mine')
    await stores.checks.getState().run()
    await settle()
    expect(progress()).toMatchObject({
      finished: Date.UTC(2026, 11, 20),
      work: { edits: { 'orders/main.py': 'mine' }, checks: [{ id: 'a', seed: 1 }, { seed: 2 }] },
    })
  })

  it('catches up with a lesson that another tab has passed', async () => {
    const { app, browser, progress } = await open(begun(1))
    await (await open(null, browser)).app.progress.getState().merge([passed(5)])
    await app.progress.getState().refresh()
    expect(progress()).toMatchObject({ passed: ['a'], points: 5 })
  })

  it('from another browser is merged: a pass stays a pass, the better result and all ticks stay', async () => {
    for (const [own, other, expected] of [
      [begun(3), begun(2), { points: 3 }],
      [begun(2), begun(3), { points: 3 }],
      [passed(4, { finished: 2 }), begun(5), { points: 4, passed: ['a'], finished: 2 }],
      [begun(5), passed(4, { finished: 2 }), { points: 4, passed: ['a'], finished: 2 }],
      [passed(5, { finished: 2 }), passed(5, { finished: 1 }), { finished: 1 }],
      [begun(1, { steps: ['cut'] }), begun(3, { steps: ['look'] }), { points: 3, steps: ['cut', 'look'] }],
    ] as const) {
      const { app, browser, progress } = await open(own)
      await app.progress.getState().merge([other])
      expect(progress()).toMatchObject(expected)
      expect(browser.progress.get(lesson.id)).toEqual(progress())
    }
  })

  it('of another tab is not overwritten by a worse result of this one', async () => {
    const { app, browser } = await open()
    browser.progress.set(lesson.id, passed(5))
    await app.progress.getState().merge([begun(2)])
    expect(browser.progress.get(lesson.id)).toMatchObject({ points: 5, passed: ['a'] })
  })
})

describe('[K4] a progress file', () => {
  it('comes back whole, also from an editor that added a byte order mark', async () => {
    const draft = {
      lessonId: lesson.id,
      version: 3,
      edits: { 'orders/main.py': 'mine', 'payments/main.py': null },
      open: ['orders/main.py'],
      active: 'orders/main.py',
      start: lesson.start,
    }
    const all = { lessons: [passed(5, { finished: 7, steps: ['cut'] })], drafts: [draft] }
    expect(readProgress(writeProgress(all, 0))).toMatchObject(all)
    const saved = new Blob([`\uFEFF${writeProgress(all, 0).replaceAll('\n', '\r\n')}`])
    expect(readProgress(await backupText(saved))).toMatchObject(all)
  })

  it('that is none is refused with the way out', () => {
    const save = 'Choose a file created with “Download a backup”'
    expect(() => readProgress('hello')).toThrow(save)
    expect(() => readProgress('{"format":"other"}')).toThrow(save)
    expect(() =>
      readProgress(writeProgress({ lessons: [], drafts: [] }, 0).replace('"version": 1', '"version": 2')),
    ).toThrow('newer version of this page')
  })
})

describe('[K4] progress loaded in another browser', () => {
  const work = { edits: { 'orders/main.py': 'passed' }, version: 'v', sandbox: 's', checks: [] }
  const asBefore = (text: string) => JSON.stringify({ ...(JSON.parse(text) as object), drafts: undefined })
  const mineIn = async ({ app }: Awaited<ReturnType<typeof open>>) =>
    (await app.openLesson(lesson)).workspace.getState()

  async function saved(stored: LessonProgress | null = null): Promise<string> {
    const { app } = await open(stored)
    const stores = await app.openLesson(lesson)
    stores.workspace.getState().edit('orders/main.py', 'mine')
    await stores.dispose()
    return app.saveProgress()
  }

  it('brings the learner’s files, also of a lesson that is not finished', async () => {
    const other = await open()
    expect(await other.app.loadProgress(await saved())).toMatchObject({
      results: 0,
      files: [lesson.id],
      kept: [],
      problem: '',
    })
    expect(await mineIn(other)).toMatchObject({ files: { 'orders/main.py': 'mine' }, active: 'orders/main.py' })
  })

  it('does not report results that this browser already has', async () => {
    const [{ app }, text] = [await open(), await saved(passed(5, { work, steps: ['run-it'] }))]
    for (const results of [1, 0, 0]) expect(await app.loadProgress(text)).toMatchObject({ results })
  })

  it('brings them as they passed from an older file, which has no others', async () => {
    const other = await open()
    expect(await other.app.loadProgress(asBefore(await saved(passed(5, { work }))))).toMatchObject({
      results: 1,
      files: [lesson.id],
      kept: [],
      problem: '',
    })
    expect(await mineIn(other)).toMatchObject({
      files: { 'orders/main.py': 'passed' },
      open: ['orders/main.py'],
      active: 'orders/main.py',
    })
  })

  it('replaces none that were changed there, and says so once they differ', async () => {
    const other = await open()
    const stores = await other.app.openLesson(lesson)
    stores.workspace.getState().edit('orders/main.py', 'other')
    await stores.dispose()
    expect(await other.app.loadProgress(await saved())).toMatchObject({ files: [], kept: [lesson.id] })
    expect(await mineIn(other)).toMatchObject({ files: { 'orders/main.py': 'other' } })
    expect(await other.app.loadProgress(await other.app.saveProgress())).toMatchObject({ files: [], kept: [] })
  })

  it('says why files could not be stored', async () => {
    const other = await open()
    other.browser.drafts.failWith = new DOMException('', 'QuotaExceededError')
    expect(await other.app.loadProgress(await saved())).toMatchObject({
      files: [],
      problem: 'The browser’s storage for this site is full.',
    })
  })
})

it('[K4] a record holds each lesson’s files as they passed, and how to grade them again', async () => {
  const work = {
    edits: { 'orders/main.py': 'mine', 'payments/main.py': null },
    version: 'v',
    sandbox: 's',
    checks: [{ id: 'a', title: 'A', seed: 1, points: 5, hash: 'h' }],
  }
  const files = await buildRecordFiles(
    'Ada',
    [lesson],
    { [lesson.id]: passed(5, { finished: 0, work }) },
    async () => lesson,
  )
  expect(files['01-timeouts/orders/main.py']).toBe('mine')
  expect(files['01-timeouts/compose.yaml']).toBe(lesson.start['compose.yaml'])
  expect(files['01-timeouts/payments/main.py']).toBeUndefined()
  expect(getFileText(files, 'README.txt')).toContain(
    'npx faultline test 01-timeouts --lesson lessons/04-resilience/01-timeouts',
  )
  expect(JSON.parse(new TextDecoder().decode(toFileBytes(files['record.json']!)))).toMatchObject({
    name: 'Ada',
    lessons: [{ lesson: lesson.id, finished: '1970-01-01T00:00:00.000Z', checks: [{ hash: 'h' }] }],
  })
})
