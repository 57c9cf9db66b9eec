import { faultSpecSchema } from '../../../src/contract/faults.ts'
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { describe, expect, it } from 'vitest'
import { codingSteps } from '../../../src/course/diff/coding-steps.ts'
import { readLab } from '../../../src/lab/read-lab.ts'
import { missingBeforeMerge } from '../../../src/course/lesson/publish-requirements.ts'
import { loadLessons } from '../../../src/course/lesson/load.ts'
import { overlay } from '../../../src/course/lesson/overlay.ts'
import { computeMaxPoints as pointsOfSitting } from '../../../src/course/sitting/score.ts'

const root = fileURLToPath(new URL('../../..', import.meta.url))
const lessons = await loadLessons(root)

/** The number of characters of a code line that fit into the text's column. */
const IN_THE_TEXT = 42

/** Returns the total points of a lesson's checks: points(n), or 1 if a check has none. */
function pointsOf(checks: Record<string, string>): number {
  const files = Object.entries(checks).filter(([path]) => /(^|\/)test_[^/]*$/.test(path))
  const tests = files.flatMap(([, text]) => [...text.matchAll(/((?:^@[\s\S]*?\n)?)^def test_\w+/gm)])
  return tests.reduce(
    (sum, [, decorators = '']) => sum + Number(/pytest\.mark\.points\((\d+)\)/.exec(decorators)?.[1] ?? 1),
    0,
  )
}

it('[D71] no step or section has another id than its title has in a to z', () => {
  const named = lessons.flatMap(({ lesson }) => [...lesson.prose, ...(lesson.steps ?? [])])
  expect(named.flatMap(({ formerId }) => formerId ?? [])).toEqual([])
})

describe.each(lessons.map((l) => [l.lesson.id, l] as const))(
  '%s',
  (_, { lesson, mutants, wrongRepairs = [], lab, problems }) => {
    it('has no problems, and a lab', () => {
      expect(problems).toEqual([])
      expect(lab).not.toBeNull()
    })

    it('gives as many points as it says', () =>
      expect(lesson.sitting ? pointsOfSitting(lesson.sitting) : pointsOf(lesson.checks)).toBe(lesson.points))

    it('wants nothing to land: mutants, checks that one of them fails, sources of its links', () => {
      expect(missingBeforeMerge({ lesson, mutants, wrongRepairs })).toEqual([])
    })

    it('has code in its text that is seen whole on a laptop', () => {
      const code = lesson.prose.flatMap(({ html }) =>
        [...html.matchAll(/<pre class="shiki.*?<\/pre>/gs)].map(([pre]) =>
          pre.replace(/<[^>]*>/g, '').replace(/&[^;]+;/g, '.'),
        ),
      )
      expect(code.flatMap((text) => text.split('\n')).filter((line) => line.length > IN_THE_TEXT)).toEqual([])
    })

    const coding = codingSteps(lesson).filter(({ before, after }) => before !== after)

    it('[D43] has a check for every coding step', () =>
      expect(coding.filter(({ checks }) => checks?.length === 0).map(({ title }) => title)).toEqual([]))

    if (!lesson.isFurther && !lesson.isOptional && !lesson.milestone && !lesson.sitting)
      it('[D43] folds the directions of its last coding step', () =>
        expect(lesson.steps!.find(({ id }) => id === coding.at(-1)!.id)).toMatchObject({ hasDirections: true }))

    it('has mutants that differ from the solution, and still have a lab', () => {
      const solved = overlay(lesson.start, lesson.solution)
      for (const m of mutants) {
        const wrong = overlay(solved, m.overlay)
        expect(wrong, m.name).not.toEqual(solved)
        expect(readLab(wrong).problems).toEqual([])
      }
    })

    it('has for each mutant a hint that stands in its checks', () => {
      const text = Object.values(lesson.checks)
        .join('')
        .replace(/["']\s*\n\s*f?["']/g, '')
        .replace(/\\(["'])/g, '$1')
      for (const m of mutants) expect(text, m.name).toContain(m.hint)
    })
  },
)

describe('docs/teaching/CHECKS.md', () => {
  const text = readFileSync(new URL('../../../docs/teaching/CHECKS.md', import.meta.url), 'utf8')

  const spec = readFileSync(new URL('../../../docs/spec/faults.md', import.meta.url), 'utf8')
  it.each(
    faultSpecSchema.def.options.map(
      (option) => [option.def.shape.type.def.values[0] as string, Object.keys(option.def.shape)] as const,
    ),
  )('names the fault %s and each of its parameters, as does docs/spec/faults.md', (type, keys) => {
    for (const [where, all] of [
      ['CHECKS', text],
      ['SPEC', spec],
    ] as const) {
      expect(all, where).toMatch(new RegExp(`\\b${type}\\b`))
      for (const key of keys) if (key !== 'type') expect(all, `${where} ${key}`).toMatch(new RegExp(`\`${key}\\b`))
    }
  })
})
