import fs from 'node:fs'
import path from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { expect, it } from 'vitest'
import { namesOfChecks } from '../../../src/contract/check-names.ts'
import type { Evidence } from '../../../src/course/certify/self-study/evidence.ts'
import { listBuiltInEditions } from '../../../src/course/lesson/archive/history.ts'
import { buildCatalogue } from '../../../src/course/lesson/catalogue.ts'
import { readCourse } from '../../../src/course/lesson/course.ts'
import { drawTasks } from '../../../src/course/sitting/draw-tasks.ts'
import { findSeedForTasks } from '../../../src/course/sitting/seed-for-tasks.ts'
import { loadLessons } from '../../../src/course/lesson/load.ts'
import { toLessonCard } from '../../../src/course/lesson/page-modules.ts'
import { ROOT } from '../../../src/node/system/paths.ts'
import {
  listAwards,
  chooseAwardEdition,
  buildEvidence,
  isEarned,
} from '../../../src/page/certificates/stores/awards.ts'
import { findClaimMismatch } from '../../../src/page/certificates/stores/claims.ts'
import type { LessonProgress } from '../../../src/page/shared/stores/ports.ts'
import { deriveSplitPasses } from '../../../src/page/shared/stores/progress/split-lesson-passes.ts'

const RELEASED = JSON.parse(fs.readFileSync(path.join(ROOT, 'tests/surface/released/own-course.json'), 'utf8')) as {
  edition: string
} & Record<'skills' | 'core' | 'further', string[]>

const lessons = (await loadLessons(ROOT)).map(({ lesson }) => lesson)
const cards = lessons.map(toLessonCard)
const awards = listAwards('', cards, { skills: Object.fromEntries(lessons.map(({ id, skills = [] }) => [id, skills])) })
const [whole, core] = [awards[0]!, awards[1]!]

function passes(ids: string[], edition: string): Record<string, LessonProgress> {
  const work = { edits: {}, version: '', sandbox: '', checks: [] }
  const pass = { passed: ['test_it'], total: 1, points: 1, pointsMax: 1, finished: 1, edition, work }
  return Object.fromEntries(ids.map((lessonId) => [lessonId, { ...pass, lessonId }]))
}
const evidenceFor = (award: typeof whole, byLesson: Record<string, LessonProgress>): Evidence =>
  buildEvidence(chooseAwardEdition(award, byLesson), byLesson, { name: 'Learner One', site: '' }, { now: () => 0 })

it('[A18] a certificate of the released course still has the lessons and skills that the verifier expects', () => {
  const byLesson = passes([...RELEASED.core, ...RELEASED.further], RELEASED.edition)
  const { covers: _covers, ...saved } = evidenceFor(whole, byLesson)
  expect(saved.lessons.map(({ id }) => id).sort()).toEqual(Object.keys(byLesson).sort())
  expect(findClaimMismatch({ ...saved, version: 1, skills: RELEASED.skills }, awards, 'today')).toBeNull()
})

it('[A26] a certificate names the skills of the lessons that were done, and no others', () => {
  const evidence = evidenceFor(
    core,
    passes(
      core.cards.map(({ id }) => id),
      core.edition!,
    ),
  )
  for (const skill of ['Kafka', 'PostgreSQL', 'Docker and Kubernetes', 'Incident response'])
    expect(evidence.skills).toContain(skill)
  expect([evidence.skills.includes('Redis'), whole.skills.includes('Redis')]).toEqual([false, true])
  const version = evidence.versions.course
  expect(findClaimMismatch(evidence, awards, version)).toBeNull()
  expect(findClaimMismatch({ ...evidence, skills: whole.skills }, awards, version)?.outcome).toBe('refused')
})

it('[A26] testing out of a part keeps only the skills of its test', () => {
  const ids = core.cards.filter(({ part, testsOut }) => part.id !== '01-rest-apis' || testsOut).map(({ id }) => id)
  const evidence = evidenceFor(core, passes(ids, core.edition!))
  expect(core.skills.filter((skill) => !evidence.skills.includes(skill))).toEqual(['PostgreSQL'])
  expect(findClaimMismatch(evidence, awards, evidence.versions.course)).toBeNull()
})

it('[D25] whoever had finished the released core path has its certificate, and nobody who passes those lessons now', () => {
  const byLesson = passes(RELEASED.core, RELEASED.edition)
  const evidence = evidenceFor(core, byLesson)
  expect(evidence.lessons.map(({ id }) => id).sort()).toEqual(RELEASED.core)
  expect(evidence).toMatchObject({ covers: { path: 'core', testedOut: [] } })
  expect(evidence.skills).not.toContain('AWS Lambda')
  expect(findClaimMismatch(evidence, awards, 'today')).toBeNull()
  const later = passes(RELEASED.core, core.edition!)
  expect(isEarned(chooseAwardEdition(core, later), later)).toBe(false)
})

it('[D15] [D26] the core path has functions and models, and each part has a test', () => {
  const ids = core.cards.map(({ id }) => id)
  for (const id of ['06-serverless/01-functions', '06-serverless/02-at-least-once', '07-models/01-serving'])
    expect(ids).toContain(id)
  const parts = new Set(cards.map(({ part }) => part.id))
  expect(new Set(core.cards.filter(({ testsOut }) => testsOut).map(({ part }) => part.id))).toEqual(parts)
})

it('[D24] each second half can tell a pass of the whole lesson', () => {
  expect(lessons.filter(({ splitFrom, movedCheck }) => splitFrom && !movedCheck).map(({ id }) => id)).toEqual([])
})

it('[D24] every edition of the lessons on PostgreSQL counts for all that has been split from it since', () => {
  const [store, lock, count] = ['10-postgresql', '15-locks-and-queries', '17-count-queries'].map(
    (name) => `01-rest-apis/${name}`,
  ) as [string, string, string]
  const outcomesOf = (lessonId: string): string[][] =>
    listBuiltInEditions(lessonId, Infinity)
      .toReversed()
      .filter(({ checks }, i, all) => !isDeepStrictEqual(checks, all[i - 1]?.checks))
      .map(({ checks }) => {
        const passed = namesOfChecks(checks)
        const halves = deriveSplitPasses({ lessonId, passed, total: passed.length, points: 1, pointsMax: 1 }, cards)
        return halves.map((half) => half.lessonId)
      })
  // The oldest three versions of each one's checks are those in which it was whole.
  expect(outcomesOf(store).slice(-3)).toEqual(Array(3).fill([lock, count]))
  expect(outcomesOf(store).slice(0, -3).flat()).toEqual([])
  expect(outcomesOf(lock).slice(-3)).toEqual(Array(3).fill([count]))
  expect(outcomesOf(lock).slice(0, -3).flat()).toEqual([])
})

it('[D27] the short course takes about five hours, lies on the core path, and builds on nothing that it leaves out', () => {
  const course = readCourse(ROOT)
  const ids = course.shortCourse.lessons
  const short = buildCatalogue(course).flatMap((part) => part.lessons.filter(({ id }) => ids.includes(id)))
  expect(ids[0]).toBe('01-rest-apis/01-first-endpoint')
  expect(Math.round(short.reduce((sum, { minutes }) => sum + minutes, 0) / 60)).toBe(5)
  expect(ids.filter((id) => course.further.has(id))).toEqual([])
  expect(short.flatMap(({ buildsOn }) => buildsOn).filter((id) => !ids.includes(id))).toEqual([])
})

it('[D27] its drill draws each of the tasks that it has taught, and no other', () => {
  const { sitting, shortCourseTasks } = lessons.find((one) => one.shortCourseTasks)!
  let seed = 0
  const draw = (wanted: string[]) =>
    drawTasks(
      sitting!,
      findSeedForTasks(sitting!, wanted, () => seed++),
    )
  const drawn = Array.from({ length: 30 }, () => draw(shortCourseTasks!)).flat()
  expect(new Set(drawn.map(({ name }) => name))).toEqual(new Set(shortCourseTasks))
  expect(draw(['retired'])).toHaveLength(1)
})
