import type { Lesson } from '../../../src/contract/lesson.ts'
import fs from 'node:fs'
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { applyEdition } from '../../../src/course/editions/apply-edition.ts'
import { listEditions } from '../../../src/grading/editions/in-edition.ts'
import { findSittingRecord } from '../../../src/grading/replay-sitting.ts'
import { SITTING_FILE } from '../../../src/contract/sitting.ts'
import { readLab } from '../../../src/lab/read-lab.ts'
import { loadLesson } from '../../../src/course/lesson/load.ts'
import { MINUTE, planSitting, type SittingLesson } from '../../../src/course/sitting/plan.ts'
import { redrawSitting } from '../../../src/course/sitting/redraw.ts'
import { computeMaxPoints, pointsToPass } from '../../../src/course/sitting/score.ts'
import { computeSittingEdition, findSittingFlaw } from '../../../src/course/sitting/rules.ts'
import { ROOT } from '../../../src/node/system/paths.ts'
import { recordOf } from './quiz.ts'

/**
 * released/ has sittings that the page of Faultline 0.1.0 saved, and in draws.json what it drew from the seeds 0 to 19.
 * Candidates hold such files. If a test here fails, repair the code or the archives, never these files.
 */
const released = (name: string): string => fs.readFileSync(path.join(import.meta.dirname, 'released', name), 'utf8')

/** By edition, what the seeds 0 to 2 drew before a task could bring a cluster. */
const LATER_DRAWS = JSON.parse(released('later-draws.json')) as Record<string, string[]>

describe.each([
  { name: '01-incident-drill', minutes: 30, points: 11, needed: 8 },
  { name: '03-practice-exam', minutes: 60, points: 24, needed: 17 },
  { name: '04-exam', minutes: 120, points: 44, needed: 31 },
])('[Z10] $name', async ({ name, ...terms }) => {
  const record = findSittingRecord({ [SITTING_FILE]: released(`${name}.json`) })!
  const loaded = await loadLesson(path.join(ROOT, 'lessons', record.lesson))
  const lesson = loaded.lesson as Lesson & SittingLesson
  const archived = [loaded.current!, ...loaded.earlier!].map(
    (one) => applyEdition(lesson, one) as Lesson & SittingLesson,
  )

  it.each([
    ['as it is', lesson],
    ['with other rules', { ...lesson, edition: 'another', minutes: 5, sitting: { ...lesson.sitting, pass: 1 } }],
    ['with other files', { ...lesson, edition: 'another', start: { ...lesson.start, 'shop/new.py': '' } }],
  ])('a released sitting can be graded under its own rules, with the lesson %s', (_, today) => {
    const { plan } = redrawSitting(record, [today, ...archived])!
    expect(findSittingFlaw(record, plan)).toBe('')
    expect(readLab(plan.files).problems).toEqual([])
    expect({
      minutes: plan.limit / MINUTE,
      points: computeMaxPoints(plan.rules),
      needed: pointsToPass(plan.rules),
    }).toEqual(terms)
  })

  it('the released edition still draws what it drew', () => {
    const drawn = (JSON.parse(released('draws.json')) as Record<string, string[]>)[record.lesson]!
    const first = archived.at(-1)!
    expect(drawn.map((_, seed) => computeSittingEdition(planSitting(first, { seed })))).toEqual(drawn)
  })

  it('so does every edition from before the tasks on deploying, and the grader finds its sittings', () => {
    const earlier = archived.filter(({ edition }) => edition! in LATER_DRAWS)
    expect(earlier.length).toBeGreaterThanOrEqual(3)
    for (const { edition, minutes } of earlier)
      for (const [seed, drawn] of LATER_DRAWS[edition!]!.entries()) {
        const stored = { ...record, seed, edition: drawn, versions: { edition: edition! } }
        const found = redrawSitting(stored, listEditions(loaded))
        expect([found?.lesson.edition, found?.plan.limit]).toEqual([edition, minutes * MINUTE])
      }
  })
})

/** The last editions without the tasks on deploying. */
describe.each([
  ['08-capstone/01-incident-drill', 'ecc6acaa589b9e49'],
  ['08-capstone/04-exam', 'c658064bbb800698'],
  // The last one without the tasks on a function and a model.
  ['08-capstone/04-exam', 'e0932cd254ce987c'],
])('[Z16] %s, as it was in edition %s', async (id, edition) => {
  const loaded = await loadLesson(path.join(ROOT, 'lessons', id))
  const lesson = loaded.lesson as SittingLesson
  const editions = listEditions(loaded)
  const then = editions.find((one) => one.edition === edition) as SittingLesson
  const plans = Array.from({ length: 20 }, (_, seed) => planSitting(then, { seed }))
  const records = plans.map((plan) => recordOf(plan, { versions: { course: '', faultline: '', edition } }, id))

  it('drew other tasks from some seeds than it does today', () => {
    expect(
      records.filter((record) => computeSittingEdition(planSitting(lesson, record)) !== record.edition),
    ).not.toEqual([])
  })

  it('has sittings that are drawn again as they were, whether or not they name it', () => {
    for (const [i, record] of records.entries()) {
      const { files, script, limit } = plans[i]!
      expect(redrawSitting(record, editions)).toMatchObject({ lesson: { edition }, plan: { files, script, limit } })
      expect(redrawSitting({ ...record, versions: undefined }, editions)?.plan).toMatchObject({ files, script, limit })
    }
  })
})
