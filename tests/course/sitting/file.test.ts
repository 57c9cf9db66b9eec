import path from 'node:path'
import * as fc from 'fast-check'
import { afterAll, expect, it } from 'vitest'
import { logNote, readSitting } from '../../../src/grading/replay-sitting.ts'
import { NO_REPORT } from '../../../src/contract/sitting.ts'
import { planSitting } from '../../../src/course/sitting/plan.ts'
import { faultline, folder } from '../../cli/faultline.ts'
import { quiz, QUIZ_COURSE, QUIZ_FOLDER, recordOf } from './quiz.ts'

const SEEDED = { seed: 1, numRuns: 200 }
const record = recordOf(planSitting(await quiz(), { seed: 1 }), { report: { ...NO_REPORT, felt: 'Zoë waited 😕' } })
const text = JSON.stringify(record)
const utf16 = (some: string): Buffer => Buffer.from(some, 'utf16le')

const SAVED = {
  'as it is': Buffer.from(text),
  'with a byte order mark': Buffer.from(`\uFEFF${text}`),
  'indented, with CRLF': Buffer.from(JSON.stringify(record, null, 2).replaceAll('\n', '\r\n')),
  'in UTF-16': utf16(`\uFEFF${text}`),
  'in big-endian UTF-16': utf16(`\uFEFF${text}`).swap16(),
  'in UTF-16 without a mark': utf16(text),
  'in big-endian UTF-16 without a mark': utf16(text).swap16(),
}

it.each(Object.entries(SAVED))('[Z11] reads a sitting %s', (_, bytes) => {
  const read = readSitting(bytes)
  expect(read).toMatchObject({ record })
  expect('text' in read && JSON.parse(read.text)).toEqual(record)
})

it('[Z11] knows a sitting that is cut short at any point', async () => {
  await fc.assert(
    fc.property(fc.constantFrom(SAVED['as it is'], SAVED['in UTF-16']), fc.nat(), (bytes, at) => {
      const cut = bytes.subarray(0, 4 + (at % (bytes.length - 4)))
      expect(readSitting(cut)).toMatchObject({ problem: 'it is damaged: it is cut short' })
    }),
    SEEDED,
  )
})

it('[Z11] never throws, whichever byte is changed', async () => {
  await fc.assert(
    fc.property(fc.nat(text.length - 1), fc.nat(255), (at, byte) => {
      const read = readSitting(Uint8Array.from(SAVED['as it is']).with(at, byte))
      expect('record' in read || read.problem.startsWith('it is ')).toBe(true)
    }),
    SEEDED,
  )
})

const changed = (more: object): string => JSON.stringify({ ...record, ...more })
const { lesson } = record
const latin1 = Buffer.from(text.replace('😕', ''), 'latin1')

it.each([
  ['', { problem: 'it is empty' }],
  ['\uFEFF\r\n', { problem: 'it is empty' }],
  ['\0\0\0\0', { problem: 'it is empty' }],
  [text.slice(0, 150), { problem: 'it is damaged: it is cut short', lesson }],
  [text.replace('"seed":', '"seed"'), { problem: 'it is damaged: it is not valid JSON', lesson }],
  [latin1, { problem: 'it is damaged: it is neither UTF-8 nor UTF-16', lesson }],
  [
    changed({ version: 2, commands: 'new' }),
    { problem: 'it is from a newer version of Faultline', lesson, isNewer: true },
  ],
  [changed({ seed: -1 }), { problem: 'it is damaged: "seed" is missing or invalid', lesson }],
  ['{"format": "faultline-progress"}', { problem: 'it is a file of saved progress, not a sitting' }],
  ['null', { problem: 'it is not a saved sitting' }],
  ['<html>', { problem: 'it is not a saved sitting' }],
])('[Z11] says why file %# cannot be read', (content, expected) => {
  expect(readSitting(Buffer.from(content))).toEqual(expected)
})

const made = folder({
  ...QUIZ_COURSE,
  'v2.json': changed({ version: 2 }),
  'one/sitting (1).json': utf16(`\uFEFF${text.slice(0, 150)}`),
  'open.json.txt': utf16(`\uFEFF${changed({ handedIn: null })}`),
})
afterAll(() => made.remove())

it.each([
  ['v2.json', 'v2.json is not graded: it is from a newer version of Faultline. Update Faultline.'],
  ['one', `${path.join('one', 'sitting (1).json')} is not graded: it is damaged: it is cut short.`],
  ['open.json.txt', 'open.json.txt is not graded: the sitting was not handed in.'],
])('[Z11] `test %s` names the file and the reason', async (place, words) => {
  const { code, stderr } = await faultline(made.dir, 'test', place, '--lesson', QUIZ_FOLDER)
  expect([code, stderr]).toEqual([2, expect.stringContaining(words)])
})

it('[Z9] a log that differs is explained with both versions', () => {
  const versions = { faultline: '0.1.0+aaaa', course: 'c', edition: 'e' }
  expect(logNote({ hash: 'x', versions }, '0.1.0+bbbb')).toContain('Faultline 0.1.0+aaaa; this is Faultline 0.1.0+bbbb')
  expect(logNote({ hash: 'x', versions }, '0.1.0+aaaa')).toContain('may have been edited')
  expect(logNote({ hash: 'x' }, '0.1.0+bbbb')).toContain('did not record; this is Faultline 0.1.0+bbbb')
  expect(logNote({ hash: '', versions }, '0.1.0+aaaa')).toContain('no log to compare')
})
