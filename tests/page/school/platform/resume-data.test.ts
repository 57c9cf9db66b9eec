import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import {
  hashLessonId,
  readResumeData,
  writeResumeData,
  type ResumeData,
  type StoredResult,
} from '../../../../src/page/school/platform/adapters/resume-data.ts'
import { readDiff, writeDiff } from '../../../../src/page/school/platform/adapters/work-diff.ts'
import { applyEdits, computeFileEdits } from '../../../../src/contract/files.ts'

const RUNS = { seed: 31, numRuns: 100 }
const key = fc.string().map(hashLessonId)
const scoring = fc.constantFrom<Pick<StoredResult, 'scoring'>>({}, { scoring: 'guards' }, { scoring: 'estimate' })
const result = fc
  .tuple(fc.nat(20), fc.nat(20), fc.nat(400), fc.nat(400), fc.nat(4e7), scoring)
  .map(([passed, failed, earned, lost, minute, how]) => ({
    ...how,
    passed,
    total: passed + failed,
    points: earned / 4,
    pointsMax: (earned + lost) / 4,
    finished: minute * 60_000,
  }))
const work = fc.record({
  version: fc.dictionary(fc.stringMatching(/^[0-9a-z]{4}$/), fc.nat(2e9), {
    minKeys: 1,
    maxKeys: 4,
    noNullPrototype: true,
  }),
  diff: fc.stringMatching(/^[\w-]{0,300}$/),
})
const data: fc.Arbitrary<ResumeData> = fc
  .tuple(fc.array(fc.tuple(key, result)), fc.array(fc.tuple(key, work)))
  .map(([results, files]) => ({ results: new Map(results), work: new Map(files) }))

describe('[K11] resume data', () => {
  it('reads back as it was written, stays within its room, and names what it leaves out', async () => {
    await fc.assert(
      fc.property(data, fc.integer({ min: 20, max: 1000 }), (given, room) => {
        expect(readResumeData(writeResumeData(given, Infinity).text)).toEqual({ ...given, isDamaged: false })
        const { text, leftOut } = writeResumeData(given, room)
        expect([text.length <= room, /^[\w,;.-]+$/.test(text)]).toEqual([true, true])
        const read = readResumeData(text)
        for (const name of given.work.keys()) expect(read.work.has(name) || leftOut.includes(name)).toBe(true)
      }),
      RUNS,
    )
  })

  it('that is cut off anywhere gives only records that were written, and counts as damaged', async () => {
    await fc.assert(
      fc.property(data, fc.nat(), (given, at) => {
        const { text } = writeResumeData(given, Infinity)
        const read = readResumeData(text.slice(0, 1 + (at % (text.length - 2))))
        expect(read.isDamaged).toBe(true)
        for (const [name, one] of read.results) expect(one).toEqual(given.results.get(name))
        for (const [name, one] of read.work) expect(one).toEqual(given.work.get(name))
      }),
      RUNS,
    )
  })

  it('of any other kind gives nothing', async () => {
    await fc.assert(
      fc.property(fc.string({ unit: 'binary' }), (text) => {
        for (const read of [readResumeData(text), readResumeData(`faultline1;${text}`)])
          expect(read.results.size + read.work.size).toBe(0)
        expect(readDiff(text, [{}])).toBeNull()
      }),
      RUNS,
    )
    expect(readResumeData('faultline1;r,abcdef,1,2,11,10,,;end')).toMatchObject({ results: new Map(), isDamaged: true })
  })
})

describe('[K11] a diff of a learner’s work', () => {
  const text = fc
    .array(fc.constantFrom('a\n', 'b\n', '\n', 'c\r\n', 'é🌍', '\uFEFF'), { maxLength: 30 })
    .map((parts) => parts.join(''))
  const file = fc.oneof({ arbitrary: text, weight: 5 }, fc.constant({ base64: '/w==' }))
  const files = fc.dictionary(fc.constantFrom('a.py', 'b/c.py', 'a.py.other-browser'), file, { noNullPrototype: true })

  it('gives the same files', async () => {
    await fc.assert(
      fc.property(files, files, (start, mine) => {
        const read = readDiff(writeDiff({ variant: 0, edits: computeFileEdits(start, mine) }, [start])!, [start])!
        expect([applyEdits(start, read.edits), read.rejected]).toEqual([mine, []])
      }),
      { ...RUNS, numRuns: 300 },
    )
  })

  it.each(['../outside.py', '/outside.py'])('cannot name %s', (path) => {
    expect(readDiff(writeDiff({ variant: 0, edits: { [path]: 'x' } }, [{}])!, [{}])).toBeNull()
  })

  it('is refused if it is too large for any platform', () => {
    expect(writeDiff({ variant: 0, edits: { 'data.txt': 'x'.repeat(2e6) } }, [{}])).toBeNull()
  })
})
