import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import type { CheckResult } from '../../../src/contract/grade.ts'
import { plannedWithGuards, withGuards } from '../../../src/contract/guards.ts'
import { computeVerdict } from '../../../src/checks/grade/verdict.ts'
import { withGuardsListed } from '../../../src/course/lesson/guards.ts'
import { checkResult } from '../../page/fake-runtime.ts'

const result = (name: string, points: number, passes: boolean, seed = 1): CheckResult => ({
  ...checkResult(`checks/test_it.py::${name}`, passes ? 'passed' : 'failed', seed),
  points,
})
const score = (results: CheckResult[], guards: string[]) => withGuards(computeVerdict(results, ''), guards)

describe('[G23] the score with guards', () => {
  const checks = (...passes: boolean[]) => [
    result('healthy', 2, passes[0]!),
    result('in_time', 5, passes[1]!),
    result('why', 3, passes[2]!),
  ]

  it('is that of the example in AUTHORING.md', () => {
    expect(score(checks(true, true, false), ['healthy'])).toMatchObject({
      points: 6,
      pointsMax: 10,
      results: [{ points: 0, guard: true, cost: 2 }, { points: 6 }, { points: 4 }],
    })
    expect(score(checks(false, true, false), ['healthy']).points).toBe(4)
  })

  it('[G83] is the same for a check in a step, in the whole lesson, and beside withheld checks', () => {
    const own = checks(true, true, true)
    const withheld = (name: string, passes: boolean) => ({
      ...result(name, 2, passes),
      id: `checks/withheld/test_w.py::${name}`,
    })
    const inPage = score(own, ['healthy']).results
    expect(plannedWithGuards([own[2]!], ['healthy'], own)).toEqual([inPage[2]])
    const graded = score([...own, withheld('more', false), withheld('kept', true)], ['healthy', 'kept'])
    expect(graded).toMatchObject({ points: 10, pointsMax: 14, results: [...inPage, { points: 4 }, { cost: 2 }] })
    // Nothing else can earn the points of a withheld guard.
    expect(score([...own, withheld('kept', true)], ['healthy', 'kept'])).toMatchObject({ points: 12, pointsMax: 12 })
  })

  it('counts a check only if it passes on every seed', () => {
    const second = [result('healthy', 2, false, 2), result('why', 3, false, 2)]
    expect(score([...checks(true, true, true), ...second], ['healthy']).points).toBe(4)
  })

  it('keeps the total, is 0 for the starter, never negative, and full exactly if all checks pass', async () => {
    const points = fc.oneof(fc.integer({ min: 1, max: 9 }), fc.constantFrom(0.1, 0.5, 2.3))
    const check = fc.record({ points, isGuard: fc.boolean(), passes: fc.boolean() })
    const some = fc.array(check, { minLength: 1, maxLength: 8 })
    await fc.assert(
      fc.property(
        some.filter((all) => all.some(({ isGuard }) => !isGuard)),
        (all) => {
          const guards = all.flatMap(({ isGuard }, i) => (isGuard ? [`t${i}`] : []))
          const results = all.map((one, i) => result(`t${i}`, one.points, one.passes))
          const given = score(results, guards)
          expect(given.pointsMax).toBeCloseTo(computeVerdict(results, '').pointsMax, 6)
          expect(given.points).toBeGreaterThanOrEqual(0)
          expect(given.points === given.pointsMax).toBe(all.every(({ passes }) => passes))
          expect(
            score(
              all.map((one, i) => result(`t${i}`, one.points, one.isGuard)),
              guards,
            ).points,
          ).toBe(0)
          if (all.every((one) => Number.isInteger(one.points))) expect(Number.isInteger(given.points)).toBe(true)
          // The page shows the same points while the checks run, in whatever order.
          expect(plannedWithGuards(results.toReversed(), guards).toReversed()).toEqual(given.results)
        },
      ),
      { seed: 1, numRuns: 300 },
    )
  })
})

describe('[G24] listing guards in a lesson.md', () => {
  const text = (front: string): string => `---\ntitle:   "As typed"\n${front}---\n\nguards: in the text\n`
  const listed = 'guards:\n  - test_a\n  - "test_b[1: 2]"\n'

  it.each([
    ['none yet', 'points: 3  # all\n# why\nseeds: [1]\n', `points: 3  # all\n${listed}# why\nseeds: [1]\n`],
    ['on one line', 'guards: [test_x]\npoints: 3\n', `${listed}points: 3\n`],
    ['as a block, last', 'points: 3\nguards:\n- test_x\n- test_y\n', `points: 3\n${listed}`],
    ['as a block, before a comment', 'guards:\n  - test_x\n\n# why\npoints: 3\n', `${listed}\n# why\npoints: 3\n`],
  ])('changes nothing else: %s', (_name, before, after) => {
    const guards = ['test_a', 'test_b[1: 2]']
    expect(withGuardsListed(text(before), guards)).toBe(text(after))
    const windows = (one: string): string => `\uFEFF${text(one).replaceAll('\n', '\r\n')}`
    expect(withGuardsListed(windows(before), guards)).toBe(windows(after))
    expect(parse(after)).toMatchObject({ guards })
  })

  it('removes an empty list', () => {
    expect(withGuardsListed(text(`points: 3\n${listed}`), [])).toBe(text('points: 3\n'))
  })
})
