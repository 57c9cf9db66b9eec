import * as fc from 'fast-check'
import { afterEach, describe, expect, it, vi } from 'vitest'
import {
  applyEdits,
  toFileBytes,
  toFileContent,
  computeFileEdits,
  filesSchema,
  isSameContent,
  computeBinarySize,
  getFileText,
  type Files,
} from '../../src/contract/files.ts'
import { selectPytestFiles, selectServiceFiles } from '../../src/contract/folder.ts'
import { gradedFiles, gradedLab } from '../../src/contract/learner-files.ts'
import type { Lab } from '../../src/contract/lab.ts'
import { readLab } from '../../src/lab/read-lab.ts'
import { computeFilesDigest, LINK_PATH, readLink, writeLink } from '../../src/contract/link-encoding.ts'
import { toHostSchema } from '../../src/contract/remote-messages.ts'
import { DEFAULT_LIMITS } from '../../src/contract/run.ts'
import { hostMessageSchema } from '../../src/contract/runtime.ts'
import { diffDrafts } from '../../src/page/lab/stores/saving/journal-steps.ts'
import { createLocalJournal, localFolderJournal } from '../../src/page/shared/stores/storage/local.ts'
import { readText, toWire } from '../../src/runtime/remote/wire.ts'

const DATABASE = { base64: 'U1FMaXRlIGZvcm1hdCAzAP8=' }
/** Names that plain objects already have, and a text that looks like encoded bytes. */
const FILES: Files = Object.fromEntries<Files[string]>([
  ['__proto__', 'print(1)'],
  ['constructor', DATABASE],
  ['shop/shop.db', DATABASE],
  ['note.json', '{"base64":"AAAA"}'],
])

describe('a file', () => {
  it('is its bytes again, whatever they are, and text only where they are UTF-8', async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 40 }), (bytes) => {
        const file = toFileContent(bytes)
        expect(toFileBytes(file)).toEqual(bytes)
        if (typeof file === 'object') expect(computeBinarySize(file)).toBe(bytes.length)
        else expect(Buffer.from(file)).toEqual(Buffer.from(bytes))
      }),
      { seed: 7 },
    )
    expect(toFileContent(Uint8Array.of(0xef, 0xbb, 0xbf, 65))).toBe('\uFEFFA')
  })

  it('is compared by what it holds', () => {
    expect([
      isSameContent(DATABASE, { ...DATABASE }),
      isSameContent(DATABASE, { base64: '' }),
      isSameContent(DATABASE, DATABASE.base64),
      isSameContent(undefined, undefined),
      isSameContent(null, 'x'),
    ]).toEqual([true, false, false, true, false])
    expect(computeFileEdits(FILES, JSON.parse(JSON.stringify(FILES)) as Files)).toEqual({})
    const edits = computeFileEdits(FILES, { 'note.json': 'new' })
    expect(applyEdits(FILES, edits)).toEqual({ 'note.json': 'new' })
    expect(Object.keys(edits)).toContain('__proto__')
    expect([
      getFileText(FILES, '__proto__'),
      getFileText(FILES, 'toString'),
      getFileText(FILES, 'constructor'),
    ]).toEqual(['print(1)', undefined, undefined])
  })
})

afterEach(() => {
  vi.unstubAllGlobals()
})

describe('files cross every boundary as they are', () => {
  const run = {
    runId: 'r',
    files: FILES,
    lab: { name: 'lab', services: [] },
    seed: 1,
    epoch: 0,
    commands: [],
    limits: DEFAULT_LIMITS,
  }
  const restart = {
    type: 'restart' as const,
    process: 'shop',
    files: { 'shop/shop.db': DATABASE, 'shop/old.db': null },
  }

  it.each([
    ['a start', { type: 'start', request: run, hasWorld: false }],
    ['a check', { type: 'check', runId: 'r', request: { run, checks: FILES, seeds: [1] }, hasWorld: false }],
    ['an edit', { type: 'command', runId: 'r', command: restart }],
    ['a program', { type: 'exec', runId: 'r', argv: [], cwd: '/app', seed: 1, epoch: 0, files: FILES, env: {} }],
  ])('%s, as a worker gets it and over a line to a host', (_what, message) => {
    expect(hostMessageSchema.parse(structuredClone(message))).toEqual(message)
    expect(toHostSchema.parse(readText(toWire(message)))).toEqual(message)
    expect(Object.keys('request' in message && 'files' in message.request ? message.request.files : FILES)).toContain(
      '__proto__',
    )
  })

  it('[L3] a link to a moment', () => {
    const link = {
      lesson: 'folder',
      start: computeFilesDigest({}),
      edits: { ...FILES, gone: null },
      seed: 1,
      commands: [{ t: 1, step: 1, command: restart }],
      until: 9,
    }
    const again = readLink(writeLink(link).slice(LINK_PATH.length))
    expect(again).toEqual(link)
    expect(Object.keys(again.edits)).toContain('__proto__')
    expect(computeFilesDigest({ a: DATABASE })).not.toBe(computeFilesDigest({ a: { base64: '' } }))
  })

  it('a draft that a closing tab can only write down, and what a folder could not take', () => {
    const stored = new Map<string, string>()
    vi.stubGlobal('window', {
      localStorage: {
        getItem: (key: string) => stored.get(key) ?? null,
        setItem: (key: string, text: string) => stored.set(key, text),
      },
    })
    const draft = { lessonId: 'a', version: 1, edits: { ...FILES, gone: null }, open: [], active: '' }
    const steps = [
      diffDrafts({ ...draft, version: 0, edits: {} }, draft),
      diffDrafts(draft, { ...draft, edits: { ...FILES, 'main.py': 'c' } }),
    ]
    const journal = createLocalJournal()
    journal.write('a', steps)
    expect(journal.read('a')).toEqual(steps)
    expect(createLocalJournal('somebody else').read('a')).toBeNull()
    // The format that pages wrote before there were steps.
    stored.set('faultline:journal:a', JSON.stringify(draft))
    expect(journal.read('a')).toEqual(draft)
    const unwritten = { 'shop/shop.db': { before: DATABASE, text: null }, 'main.py': { before: 'a', text: 'b' } }
    localFolderJournal.write('f', unwritten)
    expect(localFolderJournal.read('f')).toEqual(unwritten)
  })

  it.each([
    [{ a: 1 }],
    [{ a: { base64: 'A' } }],
    [{ a: { base64: 'A=AA' } }],
    [{ a: { base64: 'AAAA', more: 1 } }],
    [{ a: null }],
    [{ 'a/../../usr/lib/x': '' }],
    [[]],
    ['text'],
  ])('but nothing else does (%j)', (files) => {
    expect(filesSchema.safeParse(files).success).toBe(false)
  })
})

describe("the root's checks/", () => {
  it('is for pytest if it holds a test, and a package of the services but for those', () => {
    const own = { 'checks/health.py': 'healthy = True', 'checks/data.json': '1', 'main.py': '' }
    expect([selectServiceFiles(own), selectPytestFiles(own)]).toEqual([own, {}])
    const tests = { 'checks/conftest.py': '', 'checks/deep/test_a.py': '' }
    expect(selectServiceFiles({ ...own, ...tests })).toEqual(own)
    expect(selectPytestFiles({ ...own, ...tests })).toEqual({
      'checks/health.py': 'healthy = True',
      'checks/data.json': '1',
      ...tests,
    })
  })
})

describe('what a lesson grades', () => {
  const start: Files = {
    'compose.yaml': 'services',
    'orders/main.py': 'start',
    'orders/printer.py': 'slow',
    'payments/main.py': 'theirs',
    'payments/rates.db': DATABASE,
  }
  const lesson = { start, solution: { 'orders/main.py': 'solved' } }

  it("[G1] is the learner's where the solution changes it, and what they have added beside it", () => {
    const files = { ...start, 'orders/main.py': 'mine', 'orders/clients.py': 'new', 'shared/names.py': 'new' }
    expect(gradedFiles(lesson, files)).toEqual({ files, putBack: [] })
  })

  it("[G1] is the learner's own template of a letter, but not one of SAM, which would change the lab", () => {
    const letter = { ...start, 'template.json': '{"subject": "Your order"}' }
    expect(gradedFiles(lesson, letter)).toEqual({ files: letter, putBack: [] })
    expect(gradedFiles(lesson, { ...start, 'template.json': '{"Type": "AWS::Serverless::Function"}' })).toEqual({
      files: start,
      putBack: ['template.json'],
    })
  })

  it('[G1] has the file that chooses a cluster, without a word, if a submission lacks it', () => {
    const cluster = { ...start, 'faultline.cluster': '' }
    expect(gradedFiles({ ...lesson, start: cluster }, start)).toEqual({ files: cluster, putBack: [] })
  })

  it("[G1] is the lesson's own everywhere else, and told", () => {
    const { 'payments/rates.db': _gone, ...left } = start
    const files = {
      ...left,
      'compose.yaml': 'easier',
      'orders/printer.py': 'fast',
      'payments/main.py': 'simpler',
      'payments/json.py': '',
      'compose.override.yaml': 'easier',
      '.env': 'A=1',
    }
    expect(gradedFiles(lesson, files)).toEqual({
      files: start,
      putBack: [
        '.env',
        'compose.override.yaml',
        'compose.yaml',
        'orders/printer.py',
        'payments/json.py',
        'payments/main.py',
        'payments/rates.db',
      ],
    })
  })

  it('[G1] is built and started as the learner has it, where the service is theirs', () => {
    const lab = (context: string, more: string): Lab =>
      readLab({
        'compose.yaml': `services:
  orders: {build: ./${context}, command: uvicorn main:app --port 8001${more}, expose: [8001]}
  payments: {build: ./payments, command: uvicorn main:app --port 8002${more}, expose: [8002]}
`,
        'orders/a': '',
        'payments/a': '',
        'src/a': '',
      }).lab!
    const given = lab('orders', '')
    expect(gradedLab(lesson, given, null)).toEqual(given)
    const {
      services: [orders, payments],
    } = gradedLab(lesson, given, lab('src', ' --workers 1'))
    expect(orders).toEqual({
      ...given.services[0],
      context: 'src',
      command: [...given.services[0]!.command, '--workers', '1'],
    })
    expect(payments).toEqual(given.services[1])
  })

  it('is everything of a folder that no lesson is of', () => {
    expect(gradedFiles({ start, solution: {} }, { a: 'b' })).toEqual({ files: { a: 'b' }, putBack: [] })
  })
})
