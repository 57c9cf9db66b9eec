import { openDB, unwrap } from 'idb'
import { beforeAll, it, vi } from 'vitest'
import type { Results } from '../../src/grading/results.ts'
import { resultsCsv, resultsJson } from '../../src/grading/result-formats.ts'
import { serializeIndexSetting } from '../../src/node/packages/index-setting.ts'
import { INDEX_SETTING } from '../../src/contract/packages.ts'
import type { Lesson, LessonCard } from '../../src/contract/lesson.ts'
import { buildCredential } from '../../src/course/certify/credential.ts'
import { hashLessonId, writeResumeData } from '../../src/page/school/platform/adapters/resume-data.ts'
import { openBackupStorage } from '../../src/page/device/backup/stores/backup-storage.ts'
import { openDatabase } from '../../src/page/shared/stores/storage/database.ts'
import {
  createAnswerStorage,
  createVariantStorage,
  createLocalJournal,
  createPassJournal,
  localFolderJournal,
  localSettings,
  createActivityStorage,
} from '../../src/page/shared/stores/storage/local.ts'
import type { LessonProgress } from '../../src/page/shared/stores/ports.ts'
import { NOTHING } from '../../src/page/shared/stores/progress/progress.ts'
import { buildRecordFiles } from '../../src/page/certificates/stores/record-files.ts'
import { pin, section } from './pin.ts'
import { linesOf, type Shape } from './read/shape.ts'
import { shapesOfTypes } from './read/types.ts'

/** Formats that are written without a schema. The snapshots hold their types, or what the real writer writes. */
vi.mock('idb')

const LESSON = '04-resilience/01-timeouts'
const DATE = Date.UTC(2026, 0, 1)

let types: Record<string, Shape>
beforeAll(() => {
  types = shapesOfTypes({
    tables: ['src/page/shared/stores/storage/database.ts', 'Tables'],
    grades: ['src/grading/result-formats.ts', 'all'],
    attempt: ['src/grading/best-attempt.ts', 'GradedAttempt'],
    downloaded: ['src/lab/packages/site.ts', 'DownloadedPackage'],
    lab: ['src/contract/lab.ts', 'Lab'],
  })
})

it("the browser's database keeps its name, version, tables and rows", async () => {
  const calls: string[] = []
  const note = (what: string, ...values: unknown[]): void => void calls.push(`${what} ${JSON.stringify(values)}`)
  vi.mocked(unwrap).mockReturnValue({ transaction() {} } as never)
  vi.mocked(openDB).mockImplementation(async (name, version, callbacks) => {
    note('database', name, version)
    const database = { createObjectStore: (...values: unknown[]) => note('table', ...values), getAll: () => [] }
    Reflect.apply(callbacks!.upgrade!, undefined, [database, 0, version])
    return database as never
  })
  for (const owner of ['', 'OWNER']) await openDatabase(owner).progress.load()
  const rows = Object.entries(types['tables']!.properties!).flatMap(([table, { properties }]) =>
    linesOf(table, properties!['value']!),
  )
  await pin('database', [...section('Opening', [...new Set(calls)].sort()), ...section('Rows', rows)])
})

it('downloaded packages keep their rows, and a site the setting for its index', async () => {
  const setting = serializeIndexSetting({ url: 'URL' }).trim()
  const rows = linesOf('packages', types['downloaded']!)
  await pin('packages', [...section('Rows of faultline-packages', rows), ...section(INDEX_SETTING, [setting])])
})

it('local storage keeps its keys', async () => {
  const keys: string[] = []
  vi.stubGlobal('window', { localStorage: { setItem: (key: string) => keys.push(key) } })
  for (const owner of ['', 'OWNER']) {
    createLocalJournal(owner).write('LESSON', [])
    createPassJournal(owner).write('LESSON', { ...NOTHING, lessonId: 'LESSON' })
    createActivityStorage(owner).write('SITTING', {})
    createAnswerStorage(owner).write('LESSON', [])
    createVariantStorage(owner).write('LESSON', 0)
    openBackupStorage(owner).log.write({})
  }
  localFolderJournal.write('FOLDER', {})
  localSettings.write({})
  vi.unstubAllGlobals()
  await pin('local-storage-keys', keys.sort())
})

it('the lab that a page sends to a host keeps its fields', async () => {
  await pin('host-protocol-lab', linesOf('lab', types['lab']!))
})

it('results.json and results.csv keep their fields', async () => {
  const lists = { learners: [], standings: [], ungraded: [], missing: [], excused: [] }
  const none = lists as Partial<Results> as Results
  const { format, version } = JSON.parse(resultsJson(none))
  await pin('grades-written', [
    ...section('results.csv', [resultsCsv(none).trim()]),
    ...section(`results.json: ${format} ${version}`, linesOf('grades', types['grades']!)),
    ...linesOf('attempt', types['attempt']!),
  ])
})

it('a record keeps its files and fields', async () => {
  const checks = [{ id: 'CHECK', title: 'TITLE', seed: 1, points: 2, hash: 'HASH' }]
  const work = { edits: { 'orders/main.py': '' }, version: 'VERSION', sandbox: 'SANDBOX', checks }
  const progress: LessonProgress = {
    lessonId: LESSON,
    passed: [],
    total: 1,
    points: 2,
    pointsMax: 3,
    finished: DATE,
    aid: 'solution',
    defences: [{ at: DATE, score: 4, challenges: 5 }],
    work,
  }
  const cards = [{ id: LESSON, title: 'TITLE' } as LessonCard]
  const files = await buildRecordFiles(
    'Learner One',
    cards,
    { [LESSON]: progress },
    async () => ({ start: {} }) as Lesson,
  )
  await pin('record-written', [
    ...section('Files', Object.keys(files).sort()),
    ...section('record.json', [String(files['record.json'])]),
  ])
})

it('a badge keeps its fields', async () => {
  const credential = buildCredential(
    {
      id: 'urn:uuid:BADGE',
      learner: { id: 'urn:uuid:LEARNER', name: 'Learner One', email: { hash: 'HASH', salt: 'SALT' } },
      achievement: { id: 'PART', name: 'NAME', description: 'TEXT', course: 'COURSE', skills: ['SKILL'], isExam: true },
      conditions: 'CONDITIONS',
      results: [{ name: 'LESSON', points: 2, pointsMax: 3 }],
      evidence: [{ name: 'LESSON', sha256: 'DIGEST' }],
      date: new Date(DATE),
      index: 7,
    },
    { id: 'ISSUER', name: 'A school', url: 'URL', email: 'EMAIL', logo: 'LOGO', statusList: 'LIST' },
  )
  await pin('badge', [JSON.stringify(credential, null, 2)])
})

it("a learning platform's resume data keeps its encoding", async () => {
  const result = { passed: 4, total: 5, points: 6.5, pointsMax: 8, scoring: 'guards', finished: DATE } as const
  const work = { version: { abcd: 1000, efgh: 2000 }, diff: 'DIFF' }
  const data = { results: new Map([[hashLessonId(LESSON), result]]), work: new Map([[hashLessonId(LESSON), work]]) }
  await pin('resume-data', [writeResumeData(data, 4096).text])
})
