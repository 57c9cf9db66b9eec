import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { deriveBrandColours } from '../../../src/grading/certify/issuer-settings.ts'
import { EvidenceError, withFingerprint, type Evidence } from '../../../src/course/certify/self-study/evidence.ts'
import { COLOURS } from '../../../src/course/certify/self-study/certificate-sheet.ts'
import {
  MAX_CERTIFICATE_BYTES,
  readCertificate,
  writeCertificate,
} from '../../../src/course/certify/self-study/file.ts'
import { readEvidenceLink, writeEvidenceLink } from '../../../src/course/certify/self-study/link.ts'
import { SAMPLE } from './sample.ts'

const FILE = writeCertificate(SAMPLE, '')
const read = (text: string): Evidence => readCertificate(Buffer.from(text))
const partOf = (link: string): string => link.split('#/verify/')[1]!
const withEdits = (edits: Evidence['lessons'][number]['edits'], more: Partial<Evidence> = {}): Evidence =>
  withFingerprint({ ...SAMPLE, ...more, lessons: [{ ...SAMPLE.lessons[0]!, edits }] })

function answerTo(open: () => Evidence): string {
  try {
    return `read ${open().fingerprint}`
  } catch (error) {
    if (error instanceof EvidenceError) return `${error.outcome}: ${error.message}`
    throw error
  }
}

it('[A13] has the colours of a signed certificate', () => expect(COLOURS).toEqual(deriveBrandColours()))

it('[A14] the file and the link give back any name and any work', async () => {
  const unit = fc.constantFrom(...'aZ <>&"\\/\n\u00a0\u2028\u202eé漢😀')
  const text = fc.oneof(
    fc.string({ unit, minLength: 1, maxLength: 8 }),
    fc.constantFrom('</main><script>', '&amp; "$&" &#60;', '<script id="faultline-certificate">'),
  )
  await fc.assert(
    fc.property(text, text, fc.string({ unit }), (name, title, code) => {
      const evidence = withEdits({ 'a.py': code, ['__proto__']: name }, { name, title, skills: [name] })
      const file = writeCertificate(evidence, '')
      expect(file.match(/<script/g)).toHaveLength(2)
      expect(JSON.stringify(read(file))).toBe(JSON.stringify(evidence))
      expect(readEvidenceLink(partOf(writeEvidenceLink(evidence)!)).fingerprint).toBe(evidence.fingerprint)
    }),
    { seed: 1, numRuns: 20 },
  )
})

it('[A14] there is no link if the work does not fit, or would not unpack', async () => {
  const noise = (await fc.sample(fc.uuid(), { seed: 1, numRuns: 4000 })).join()
  expect(writeEvidenceLink(withEdits({ noise }))).toBeNull()
  expect(writeEvidenceLink(withEdits({ long: ' '.repeat(4_200_000) }))).toBeNull()
})

it('[A15] reads a file that an editor has saved again', () => {
  const windows = `\uFEFF${FILE.replaceAll('\n', '\r\n')}`
  const [little, big] = [Buffer.from(windows, 'utf16le'), Buffer.from(windows, 'utf16le').swap16()]
  for (const bytes of [Buffer.from(windows), little, big, Buffer.from(FILE.replaceAll('><', '>\n  <'))])
    expect(readCertificate(bytes)).toEqual(SAMPLE)
})

it.each([
  ['a file', 'hello\\")', 'bye\\")', /^refused: .*does not match its fingerprint/],
  ['the score in the evidence', '"points": 2', '"points": 3', /^refused: .*does not match its fingerprint/],
  ['the score on the sheet', '2 of 2 points', '12 of 12 points', /^refused: .*does not match its evidence/],
  ['the name on the sheet', '<bdi>Learner One', '<bdi>Learner Two', /^refused: .*does not match its evidence/],
  ['the mark', 'Self-study, not supervised', 'Supervised', /^refused: .*does not match its evidence/],
  ['the address', '"site": "https', '"site": "javascript', /^refused: .*“site” is missing or invalid/],
  ['a path', '"old.py"', '"../old.py"', /^refused: .*“lessons.0.edits/],
  ['the fields', '"name":', '"signed": true, "name":', /^refused: .*fields that no certificate has/],
  ['the version', '"version": 1', '"version": 6', /^unrepeated: .*newer version/],
])('[A15] notices a change of %s', (_what, from, to, expected) => {
  expect(answerTo(() => read(FILE.replace(from, to)))).toMatch(expected)
})

it('[A15] says what other files are, without judging them', () => {
  expect(answerTo(() => read('%PDF-1.7'))).toMatch(/^unrelated: A PDF/)
  expect(answerTo(() => read('<a href="https://school.example/verify.html#1">'))).toMatch(/^unrelated: .*signed/)
  expect(answerTo(() => read(''))).toMatch(/^unrelated: This file is not a certificate/)
  expect(answerTo(() => readCertificate(new Uint8Array(MAX_CERTIFICATE_BYTES + 1)))).toMatch(
    /^unrelated: .*larger than 20 MB/,
  )
})

it('[A15] a file or a link with a piece missing is explained, or else says the same', async () => {
  const link = partOf(writeEvidenceLink(SAMPLE)!)
  const cut = (text: string, at: number, length: number): string =>
    text.slice(0, text.length - 1 - (at % text.length)) + text.slice(text.length - 1 - (at % text.length) + length)
  const expected = new RegExp(`^(refused: |unrelated: |read ${SAMPLE.fingerprint}$)`)
  await fc.assert(
    fc.property(fc.nat(2500), fc.integer({ min: 1, max: 2000 }), (at, length) => {
      expect(answerTo(() => read(cut(FILE, at, length)))).toMatch(expected)
      expect(answerTo(() => readEvidenceLink(cut(link, at, length)))).toMatch(expected)
    }),
    { seed: 1, numRuns: 60 },
  )
})
