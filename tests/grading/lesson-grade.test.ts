import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { COUNTS } from '../../src/contract/scheme.ts'
import { computeLessonGrade, NO_EXCEPTIONS, type LessonTerms, type Work } from '../../src/grading/lesson-grade.ts'
import { computeTotal, type TotalPart } from '../../src/grading/total.ts'

const SEEDED = { seed: 1, numRuns: 1000 }
const TERMS: LessonTerms = { ...NO_EXCEPTIONS, checksMax: 10, late: 0.5, penaltyPerDay: 0, attempts: Infinity }
const DUE = 3

const workAt = (at: number, points: number | null, more: Partial<Work> = {}): Work => ({
  ...{ place: `p${at}`, key: `k${at}`, at, timeSource: 'table', late: at > DUE, daysLate: Math.max(0, at - DUE) },
  ...(points === null ? { grade: null, doubt: 'it could not run' } : { grade: { points } }),
  ...more,
})

const points = fc.integer({ min: 0, max: 10 })
const works = fc
  .array(fc.record({ points, marks: points, passed: fc.boolean(), isSitting: fc.boolean() }), { maxLength: 7 })
  .map((all) =>
    all.map(({ marks, passed, ...one }, at) =>
      all[0]!.isSitting
        ? workAt(at, 0, { grade: { points: one.points, sitting: { passed, needed: 5 } } })
        : workAt(at, one.points, { marks }),
    ),
  )
const terms = fc.record<LessonTerms>({
  checksMax: fc.constant(10),
  marksMax: fc.constant(10),
  late: fc.constantFrom(0, 0.5, 1),
  penaltyPerDay: fc.constantFrom(0, 0.2),
  attempts: fc.constantFrom(1, 2, Infinity),
  attemptsFrom: fc.constant([]),
  override: fc.option(fc.integer({ min: 0, max: 20 })),
  bonus: fc.constantFrom(0, 3),
  isExcused: fc.constant(false),
})

function expectNoLower(before: Parameters<typeof computeLessonGrade>, after: typeof before): void {
  const [was, is] = [computeLessonGrade(...before), computeLessonGrade(...after)]
  expect(is.points ?? 0).toBeGreaterThanOrEqual(was.points ?? 0)
  expect(is.checked ?? 0).toBeGreaterThanOrEqual(was.checked ?? 0)
}

describe('[GR16] a lesson’s grade', () => {
  it('goes from the checks to the marks, the penalty, the override and the bonus', () => {
    const [late, rules] = [[workAt(5, 8, { marks: 6 })], { ...TERMS, marksMax: 10, bonus: 1 }]
    expect(computeLessonGrade(late, rules)).toMatchObject({ points: 8, pointsMax: 20, checked: 4 })
    expect(computeLessonGrade(late, { ...rules, override: 15 })).toMatchObject({ points: 16, checked: 7.5 })
  })

  it('never falls with a further hand-in', () =>
    fc.assert(
      fc.property(works, terms, (all, rules) => expectNoLower([all.slice(0, -1), rules], [all, rules])),
      SEEDED,
    ))

  it('never falls when the checks or a marker give one hand-in more', () =>
    fc.assert(
      fc.property(works, terms, fc.nat(6), fc.boolean(), (all, rules, i, isMark) => {
        const raise = (one: Work): Work =>
          isMark ? { ...one, marks: 10 } : { ...one, grade: { ...one.grade, points: 10 } }
        expectNoLower([all, rules], [all.map((one, j) => (j === i ? raise(one) : one)), rules])
      }),
      SEEDED,
    ))

  it('keeps what the checks gave when it is raised by hand', () =>
    fc.assert(
      fc.property(works, terms, points, (all, rules, more) => {
        const present = (computeLessonGrade(all, rules).points ?? rules.bonus) - rules.bonus
        expectNoLower([all, rules], [all, { ...rules, override: present + more }])
      }),
      SEEDED,
    ))

  it('[GR14] is not given while doubtful work could be worth more', () => {
    const doubtful = workAt(1, 3, { doubt: 'why' })
    const gradeOf = (others: Work[], more: Partial<LessonTerms> = {}) => {
      const grade = computeLessonGrade([doubtful, ...others], { ...TERMS, ...more })
      return grade.points ?? grade.doubt
    }
    expect([gradeOf([]), gradeOf([workAt(2, 9)]), gradeOf([workAt(2, 10)])]).toEqual(['why', 'why', 10])
    expect([gradeOf([], { override: 4 }), gradeOf([], { bonus: 1 })]).toEqual([4, 'why'])
    // Otherwise a learner could provoke a doubt to get free attempts, or to hide a poor grade.
    expect([gradeOf([workAt(2, 10)], { attempts: 1 }), gradeOf([workAt(0, 2)], { attempts: 1 })]).toEqual(['why', 2])
  })

  it('dates files that could not be graded from when they first came', () => {
    const grade = computeLessonGrade([workAt(1, null), workAt(9, 8, { key: 'k1' })], { ...TERMS, attempts: 1 })
    expect(grade).toMatchObject({ points: 8, attemptsUsed: 1, best: { place: 'p9', at: 1 } })
  })
})

describe('[SC110] a total', () => {
  const parts = fc.array(
    fc
      .record({
        points: fc.option(points),
        scale: fc.constantFrom(1, 2, 10),
        weight: fc.constantFrom(0.5, 1, 3),
        counts: fc.constantFrom('normal' as const, 'normal' as const, ...COUNTS),
        isOptional: fc.constantFrom(false, false, true),
      })
      .map(({ points: tenths, scale, ...rest }): TotalPart => {
        return { ...rest, points: tenths && tenths * scale, pointsMax: 10 * scale, isExcused: false, isDue: true }
      }),
    { minLength: 1, maxLength: 7 },
  )
  const shareOf = (all: TotalPart[], dropLowest: number): number => {
    const { total, outOf } = computeTotal(all, dropLowest)
    return outOf === 0 ? 0 : total / outOf
  }

  it('is never a lower share after a grade has risen, or skipped work has been done', () =>
    fc.assert(
      fc.property(parts, fc.nat(3), fc.nat(6), points, (all, dropLowest, i, more) => {
        const raised = all.map((one, j) => (j === i ? { ...one, points: (one.points ?? 0) + more } : one))
        expect(shareOf(raised, dropLowest)).toBeGreaterThanOrEqual(shareOf(all, dropLowest) - 1e-9)
      }),
      { ...SEEDED, numRuns: 5000 },
    ))

  it('drops the grade that costs the most, which need not be the lowest', () => {
    const part = (earned: number, pointsMax: number): TotalPart => ({
      ...{ points: earned, pointsMax, weight: 1, counts: 'normal', isExcused: false, isDue: true },
    })
    expect(computeTotal([part(80, 100), part(20, 100), part(1, 20)], 1)).toEqual({
      ...{ total: 81, outOf: 120 },
      places: ['counted', 'dropped', 'counted'],
    })
  })
})
