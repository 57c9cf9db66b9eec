import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { NO_REPORT, type SittingRecord } from '../../../../src/contract/sitting.ts'
import { isReminderDue } from '../../../../src/page/device/backup/stores/reminder.ts'
import type { BackupStorage } from '../../../../src/page/device/backup/stores/types.ts'
import { createStores, type StorePorts } from '../../../../src/page/shell/stores/stores.ts'
import type { StorageRisk } from '../../../../src/page/shared/stores/storage/durability.ts'
import { readProgress } from '../../../../src/page/device/backup/stores/progress-file.ts'
import { KeptSitting, type Clock } from '../../../../src/page/sittings/stores/saved-sitting.ts'
import { MAX_VERSIONS } from '../../../../src/page/workbench/versions/stores/merge.ts'
import { backupText } from '../../../../src/page/device/backup/backup-text.ts'
import { restoredText } from '../../../../src/page/device/backup/restored-text.ts'
import { fakeBrowser, lesson } from '../../fakes.ts'

const EXAM = 'part/exam'
const FILES = { 'compose.yaml': 'services: {}', 'model.onnx': { base64: '/wD+' } }
const NOTHING_NEW = ['This browser already has everything in this backup.']
const MINUTE = 60_000

function open(risk: StorageRisk = 'best-effort') {
  const browser = fakeBrowser()
  const state = { now: Date.UTC(2026, 11, 20), asked: 0, log: undefined as unknown }
  const [answers, variants] = [new Map<string, readonly string[]>(), new Map<string, number>()]
  const puzzles = new Set<string>()
  const backups: BackupStorage = {
    names: () => [...browser.sittings.keys()].filter((name) => !name.includes(':')),
    variants: { read: (id) => variants.get(id), write: (id, variant) => void variants.set(id, variant) },
    log: { read: () => state.log, write: (value) => void (state.log = value) },
    describe: async () => ({ risk, title: '', text: '', usage: null, quota: null }),
    persist: async () => ++state.asked < 0,
  }
  const ports: StorePorts = {
    ...browser.tab().ports,
    now: () => state.now,
    backups: async () => backups,
    solvedPuzzles: { read: () => [...puzzles], add: (ids) => ids.every((id) => puzzles.add(id)) },
    answers: { read: (id) => [...(answers.get(id) ?? [])], write: (id, given) => Boolean(answers.set(id, given)) },
  }
  const app = createStores({ cards: [lesson], loadLesson: async () => lesson }, ports)
  const exam = new KeptSitting(ports.activity, EXAM)
  function sit(record: Partial<SittingRecord> = {}, clock: Partial<Clock> = {}): void {
    const drawn = { format: 'faultline-sitting', version: 1, lesson: EXAM, edition: 'e', seed: 7 } as const
    exam.writeRecord({ ...drawn, commands: [], handedIn: null, report: NO_REPORT, hash: '', ...record })
    exam.writeClock({ now: 10, seen: 1000, paused: 0, delivered: 0, draft: 'first', ...clock })
  }
  const type = (lessonId: string, text: string) =>
    browser.drafts.stored.set(lessonId, { lessonId, version: 1, edits: { 'a.py': text }, open: [], active: '' })
  const restore = async (text: string) => restoredText(await app.loadProgress(text), [lesson])
  return { app, browser, ports, state, answers, variants, exam, sit, type, restore }
}

async function withEverything() {
  const here = open()
  await (await here.app.projects()).create({ name: 'Shop', files: FILES, lesson: lesson.id })
  here.type(lesson.id, 'lesson')
  here.sit()
  here.type(`${EXAM}@first`, 'not deployed')
  here.ports.activity.write('incidents', [{ day: '2026-12-19', passed: true }])
  here.answers.set(lesson.id, ['0 open Yes'])
  here.variants.set(lesson.id, 2)
  here.ports.solvedPuzzles!.add(['lost-update'])
  here.app.settings.setState({ name: 'Learner One', reading: { [lesson.id]: [3, 4] } })
  here.app.settings.setState({ hosts: ['http://localhost:4180/token'], typed: ['export TOKEN=secret'] })
  return here
}

describe('[K18] a backup', () => {
  it('takes everything to another browser, and restoring it again changes nothing', async () => {
    const text = await (await withEverything()).app.saveProgress()
    const other = open()
    expect(await other.restore(text)).toEqual([
      `Restored your files for “${lesson.title}”.`,
      'Restored 1 project: “Shop”.',
      expect.stringContaining('Restored your unfinished sitting of “part/exam”.'),
      'Restored your results for 1 incident of the day.',
      'Restored 1 solved puzzle.',
      'Restored your answers in 1 lesson.',
      'Restored the settings that you had not changed in this browser.',
    ])
    const again = await other.app.saveProgress()
    expect(readProgress(again)).toEqual(readProgress(text))
    expect(readProgress(again)).toMatchObject({
      projects: [{ files: FILES, lesson: lesson.id }],
      sittings: [{ clock: { seen: 1000 }, draft: { edits: { 'a.py': 'not deployed' } } }],
      variants: [{ variant: 2 }],
      puzzles: ['lost-update'],
      settings: { name: 'Learner One' },
    })
    expect(await other.restore(text)).toEqual(NOTHING_NEW)
    expect(await other.app.saveProgress()).toBe(again)
  })

  it('neither holds nor restores hosts or the terminal’s history', async () => {
    const text = await (await withEverything()).app.saveProgress()
    expect(text).not.toMatch(/token/i)
    const { app, restore } = open()
    await restore(text.replace('"settings": {', '"settings": {"hosts": ["http://localhost:1/"], "runtime": "host",'))
    expect(app.settings.getState()).toMatchObject({ hosts: [], runtime: 'lesson', name: 'Learner One' })
  })

  it('has the results that another tab has stored', async () => {
    const { app, browser } = open()
    await app.progress.getState().load()
    browser.progress.set(lesson.id, { lessonId: lesson.id, passed: [], total: 2, points: 1, pointsMax: 5 })
    expect(readProgress(await app.saveProgress()).lessons).toMatchObject([{ points: 1 }])
  })

  it('says if a part could not be read, and holds the rest', async () => {
    const { app, browser } = await withEverything()
    browser.drafts.failWith = new DOMException('', 'SecurityError')
    const problems = new Set<string>()
    expect(readProgress(await app.saveProgress((problem) => problems.add(problem))).projects).toHaveLength(1)
    expect([...problems]).toEqual(['The browser blocks storage for this site.'])
  })
})

describe('[K19] restoring', () => {
  it('keeps both versions of a project, once, however often backups go back and forth', async () => {
    const [one, other] = [await withEverything(), open()]
    await other.restore(await one.app.saveProgress())
    const projects = await other.app.projects()
    const [card] = await projects.list()
    await projects.restore({ ...card!, files: { 'compose.yaml': 'changed' } })
    expect(await other.restore(await one.app.saveProgress())).toEqual([expect.stringContaining('“Shop (backup)”')])
    for (const [from, to] of [
      [other, one],
      [one, other],
      [other, one],
    ] as const)
      await to.restore(await from.app.saveProgress())
    for (const { app } of [one, other]) {
      const texts = readProgress(await app.saveProgress()).projects.map(({ files }) => files['compose.yaml'])
      expect(texts).toHaveLength(2)
      expect(texts).toEqual(expect.arrayContaining(['changed', 'services: {}']))
    }
  })

  it('keeps this browser’s files, answers, variant and settings, and names what it has skipped', async () => {
    const other = open()
    other.type(lesson.id, 'mine')
    other.answers.set(lesson.id, ['1 open No'])
    other.variants.set(lesson.id, 0)
    other.app.settings.setState({ name: 'Learner Two', reading: { 'a/b': [1, 1] } })
    const said = (await other.restore(await (await withEverything()).app.saveProgress())).join('\n')
    expect(said).toMatch(/Kept this browser’s files for .*Skipped the answers for/s)
    expect(readProgress(await other.app.saveProgress())).toMatchObject({
      drafts: [{ edits: { 'a.py': 'mine' } }],
      answers: [{ answers: ['1 open No'] }],
      variants: [{ variant: 0 }],
      settings: { name: 'Learner Two', reading: { 'a/b': [1, 1], [lesson.id]: [3, 4] } },
    })
  })

  it('[U100] loses neither side’s files, versions, results or puzzles', async () => {
    const [one, other] = [open(), open()]
    for (const [here, name, from] of [
      [one, 'theirs', 100],
      [other, 'mine', 0],
    ] as const) {
      const checked = (i: number) => ({ at: from + i, edits: { 'a.py': `${name} ${i}` }, passed: 0, total: 1 })
      const versions = Array.from({ length: MAX_VERSIONS }, (_, i) => ({ ...checked(i), outcome: 'failed' as const }))
      here.browser.versions.stored.set(lesson.id, versions)
      here.type(lesson.id, name)
      here.ports.solvedPuzzles!.add([name])
      await here.app.progress.getState().tick(lesson.id, name)
    }
    const text = await one.app.saveProgress()
    await other.restore(text)
    await other.restore(text)
    const { drafts, versions, puzzles, lessons } = readProgress(await other.app.saveProgress())
    expect(drafts).toMatchObject([{ edits: { 'a.py': 'mine' } }])
    expect(versions[0]!.versions[0]).toMatchObject({ outcome: 'backup', edits: { 'a.py': 'theirs' } })
    expect(versions[0]!.versions).toHaveLength(2 * MAX_VERSIONS + 1)
    expect([puzzles, lessons[0]!.steps!.toSorted()]).toEqual(Array(2).fill(['mine', 'theirs']))
  })

  type Sitting = [Partial<SittingRecord>, Partial<Clock>]
  const report = (cause: string) => ({ report: { ...NO_REPORT, cause } })
  it.each<[string, Sitting, Sitting]>([
    ['has been handed in', [{ handedIn: 20 }, { now: 20 }], [{}, { now: 30 }]],
    ['is further along', [{}, { now: 30 }], [{}, { now: 20 }]],
    ['is another attempt', [{}, { draft: 'second' }], [{ handedIn: 20 }, { now: 20 }]],
    ['has work that the backup lacks', [report('mine'), {}], [report('other'), { now: 20 }]],
  ])('leaves a sitting alone that %s', async (_, own, theirs) => {
    const [one, other] = [open(), open()]
    one.sit(...theirs)
    other.sit(...own)
    const before = other.exam.read()
    expect(await other.restore(await one.app.saveProgress())).toEqual([expect.stringContaining('Skipped the sitting')])
    expect(other.exam.read()).toEqual(before)
  })

  it('ends a sitting that was handed in elsewhere, and returns no pause that was spent', async () => {
    const [one, other] = [open(), open()]
    one.sit({ handedIn: 20 }, { now: 20, paused: 5 })
    other.sit({}, { paused: 9 })
    await other.restore(await one.app.saveProgress())
    expect(other.exam.read()).toMatchObject({ record: { handedIn: 20 }, clock: { paused: 9 } })
  })

  it('says if the browser has no room', async () => {
    const other = open()
    other.ports.activity.write = () => false
    const said = await other.restore(await (await withEverything()).app.saveProgress())
    expect(said[0]).toMatch(/^Some of the backup could not be restored\. .* full/)
    expect(said.join()).not.toMatch(/sitting|incident/)
  })

  it('skips a damaged entry, names it, and restores the rest', async () => {
    const text = await (await withEverything()).app.saveProgress()
    const said = await open().restore(text.replace('/wD+', '?'))
    expect(said[0]).toContain('projects.0.files.model.onnx')
    expect(said).toContain('Restored your results for 1 incident of the day.')
  })

  it('reads a file with any value in any section, and refuses it if it is cut off anywhere', async () => {
    const text = await (await withEverything()).app.saveProgress()
    const whole = JSON.parse(text) as object
    const section = fc.constantFrom('drafts', 'projects', 'sittings', 'incidents', 'answers', 'variants', 'settings')
    await fc.assert(
      fc.property(section, fc.jsonValue({ maxDepth: 2 }), fc.nat(text.length - 3), (key, value, length) => {
        const read = readProgress(JSON.stringify({ ...whole, [key]: value }))
        expect(read.damaged.filter((issue) => !issue.startsWith(key))).toEqual([])
        expect(key === 'projects' ? read.sittings : read.projects).toHaveLength(1)
        expect(() => readProgress(text.slice(0, length))).toThrow(/incomplete or damaged|not a backup/)
      }),
      { seed: 1, numRuns: 100 },
    )
  })

  it('reads UTF-16, and refuses a sitting’s file or a huge one', async () => {
    expect(await backupText(new Blob([Buffer.from('\uFEFF{"é"}', 'utf16le')]))).toBe('{"é"}')
    expect(() => readProgress('{"format":"faultline-sitting"}')).toThrow('a sitting for grading')
    await expect(backupText({ size: 3e9 } as Blob)).rejects.toThrow('is 3000 MB')
  })
})

describe('the reminder', () => {
  async function working(risk: StorageRisk) {
    const { app, state } = open(risk)
    const store = (await app.reminder())!
    async function work(minutes: number): Promise<boolean> {
      for (let i = 0; i < minutes * 2; i++) {
        await store.getState().noteWork()
        state.now += MINUTE / 2
      }
      return isReminderDue(store.getState())
    }
    return { state, work, ...store.getState() }
  }

  it('[K16] asks for persistence once there is work, again after a week, and never in a frame', async () => {
    const { state, work } = await working('best-effort')
    expect(state.asked).toBe(0)
    expect(await work(60)).toBe(false)
    expect(state.asked).toBe(1)
    state.now += 7 * 24 * 60 * MINUTE
    await work(1)
    expect(state.asked).toBe(2)
    const framed = await working('frame')
    await framed.work(1)
    expect(framed.state.asked).toBe(0)
  })

  it.each(['inactivity', 'frame'] as const)(
    '[K17] is due with the first work, then every 30 minutes: %s',
    async (risk) => {
      const { work, dismiss, noteBackup } = await working(risk)
      expect([await work(0), await work(1)]).toEqual([false, true])
      dismiss()
      expect([await work(29), await work(1)]).toEqual([false, true])
      noteBackup(1)
      expect([await work(29), await work(1)]).toEqual([false, true])
    },
  )
})

it('[D28] a backup brings its path only to a browser that has chosen none', async () => {
  const here = open()
  here.app.settings.getState().choosePath('short')
  const text = await here.app.saveProgress()
  const [fresh, whole, core] = [open(), open(), open()]
  whole.app.settings.getState().choosePath('all')
  core.app.settings.setState({ corePath: true })
  for (const { restore } of [fresh, whole, core]) await restore(text)
  expect([fresh, whole, core].map(({ app }) => app.settings.getState())).toMatchObject([
    { path: 'short', corePath: true },
    { path: 'all', corePath: false },
    { path: null, corePath: true },
  ])
})
