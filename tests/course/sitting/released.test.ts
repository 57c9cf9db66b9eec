import fs from 'node:fs'
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { loadSittingEditions } from '../../../src/grading/editions/course.ts'
import { editionToLesson } from '../../../src/grading/editions/edition.ts'
import { findEdition } from '../../../src/grading/editions/find.ts'
import { findSittingRecord } from '../../../src/grading/replay-sitting.ts'
import { SITTING_FILE } from '../../../src/contract/sitting.ts'
import type { Lesson } from '../../../src/contract/lesson.ts'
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
  const dir = path.join(ROOT, 'lessons', record.lesson)
  const lesson = (await loadLesson(dir)).lesson as SittingLesson
  const editions = await loadSittingEditions(lesson, dir)

  it.each([
    ['as it is', lesson, editions.current],
    ['with other rules', { ...lesson, minutes: 5, sitting: { ...lesson.sitting, pass: 1 } }, 'another'],
    ['with other files', { ...lesson, start: { ...lesson.start, 'shop/new.py': '' } }, 'another'],
  ])('a released sitting can be graded under its own rules, with the lesson %s', (_, today, current) => {
    const { plan } = findEdition(record, today, { ...editions, current })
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
    const first = editionToLesson(editions.archived[0]!.edition)
    expect(drawn.map((_, seed) => computeSittingEdition(planSitting(first, { seed })))).toEqual(drawn)
  })

  it('so does every edition from before the tasks on deploying, and the grader finds its sittings', () => {
    const earlier = editions.archived.filter(({ id }) => id in LATER_DRAWS)
    expect(earlier.length).toBeGreaterThanOrEqual(3)
    for (const { id, course, faultline, edition } of earlier)
      for (const [seed, drawn] of LATER_DRAWS[id]!.entries()) {
        const stored = { ...record, seed, edition: drawn, versions: { course, faultline, edition: id } }
        expect(findEdition(stored, lesson, editions)).toMatchObject({ id, plan: { limit: edition.minutes * MINUTE } })
      }
  })

  it('the current edition is in the archive', () => {
    const help = 'Run `npx faultline archive`'
    expect(
      editions.archived.map(({ id }) => id),
      help,
    ).toContain(editions.current)
  })
})

/** The last editions without the tasks on deploying. A site has no archive, and still has to recognise their sittings. */
describe.each([
  ['08-capstone/01-incident-drill', 'ecc6acaa589b9e49'],
  ['08-capstone/04-exam', 'c658064bbb800698'],
  // The last one without the tasks on a function and a model.
  ['08-capstone/04-exam', 'e0932cd254ce987c'],
])('[Z16] %s, as it was in edition %s', async (id, edition) => {
  const dir = path.join(ROOT, 'lessons', id)
  const lesson = (await loadLesson(dir)).lesson as Lesson & SittingLesson
  const editions = await loadSittingEditions(lesson, dir)
  const { course, faultline, ...archived } = editions.archived.find((one) => one.id === edition)!
  const then = editionToLesson(archived.edition)
  const plans = Array.from({ length: 20 }, (_, seed) => planSitting(then, { seed }))
  const records = plans.map((plan) => recordOf(plan, { versions: { course, faultline, edition } }, id))

  it('drew other tasks from some seeds than it does today', () => {
    expect(
      records.filter((record) => computeSittingEdition(planSitting(lesson, record)) !== record.edition),
    ).not.toEqual([])
  })

  it('has sittings that the page and the grader draw again alike', () => {
    for (const [i, record] of records.entries()) {
      const { files, script, limit } = plans[i]!
      expect(redrawSitting(lesson, record)?.plan).toMatchObject({ files, script, limit })
      expect(findEdition(record, lesson, editions)).toMatchObject({ id: edition, plan: { files, script, limit } })
    }
  })

  it('had the same starter, against which links and certificates store their files', () => {
    expect(lesson.start).toEqual(then.start)
  })
})
