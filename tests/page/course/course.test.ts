import { describe, expect, it } from 'vitest'
import type { LessonCard } from '../../../src/contract/lesson.ts'
import {
  nextLesson,
  findFollowingLesson,
  getLearnerPath,
  summariseProgress,
  standingText,
  findNextDestination,
} from '../../../src/page/course/next-lesson.ts'
import { groupByPart, findLessonPosition, placeText } from '../../../src/page/course/lesson-position.ts'
import { finishedWith } from '../../../src/page/shared/stores/progress/progress.ts'
import type { PathName } from '../../../src/page/shared/stores/settings.ts'
import { listResponses, nameFaultAt } from '../../../src/page/course/recorded-calls.ts'
import { BUILT_IN_RUN } from '../../../src/page/course/recorded-story.ts'
import { resultText } from '../../../src/page/course/result-text.ts'
import { navigationCommands } from '../../../src/page/course/search/course-commands.ts'
import { readIncidents, recordIncident } from '../../../src/page/sittings/stores/incident-history.ts'
import { sampleLesson } from '../sample-lesson.ts'

const card = (id: string, part: number, order: number): LessonCard => ({
  ...sampleLesson,
  id,
  order,
  part: { id: `m${part}`, title: `Module ${part}`, order: part },
})
const cards = [card('c', 2, 1), card('b', 1, 2), card('a', 1, 1)]
const done = (...ids: string[]) =>
  Object.fromEntries(ids.map((id) => [id, { lessonId: id, passed: ['x'], total: 1, points: 1, pointsMax: 1 }]))

it('orders parts and their lessons', () => {
  expect(groupByPart(cards).map(({ id, cards: own }) => [id, own.map((one) => one.id)])).toEqual([
    ['m1', ['a', 'b']],
    ['m2', ['c']],
  ])
})

describe('Continue leads', () => {
  it('to the first lesson at first', () => expect(nextLesson(cards, '', {})?.id).toBe('a'))
  it('back to the lesson left off at', () =>
    expect(nextLesson(cards, 'b', { b: { ...done('b')['b']!, passed: [] } })?.id).toBe('b'))
  it('to the first lesson still, after a look at another one', () => expect(nextLesson(cards, 'c', {})?.id).toBe('a'))
  it('on from a lesson that is done', () => expect(nextLesson(cards, 'b', done('b'))?.id).toBe('c'))
  it('back to what was left out, when the end is reached', () =>
    expect(nextLesson(cards, 'c', done('c', 'a'))?.id).toBe('b'))
  it('to the last one when all is done', () => expect(nextLesson(cards, 'c', done('a', 'b', 'c'))?.id).toBe('c'))
  it('somewhere though the last one is no longer in the course', () =>
    expect(nextLesson(cards, 'gone', {})?.id).toBe('a'))
  it('nowhere in an empty course', () => expect(nextLesson([], '', {})).toBeUndefined())
})

it('[U45] the core path passes over further study, and ends at the certificate', () => {
  const marked = cards.map((one) => (one.id === 'b' ? { ...one, isFurther: true as const } : one))
  const next = (byLesson: ReturnType<typeof done>, name: PathName) =>
    nextLesson(getLearnerPath(marked, byLesson, name), 'a', byLesson)?.id
  expect([next(done('a'), 'all'), next(done('a'), 'core')]).toEqual(['b', 'c'])
  expect([placeText(marked, 'a', 'all'), ...['a', 'b', 'gone'].map((id) => placeText(marked, id, 'core'))]).toEqual([
    'Lesson 1 of 2',
    'Lesson 1 of 1',
    'Further study',
    '',
  ])
  const path = getLearnerPath(marked, done('a', 'c'), 'core', 'c')
  expect(findNextDestination(marked, 'c', done('a', 'c'), 'core').path).toBe('/certificate')
  expect(summariseProgress(path, done('a', 'c'))).toMatchObject({ lessons: 2, finished: 2, minutesLeft: 0 })
})

it('[D26] the test of a part takes its other core lessons off the path, but no further study', () => {
  const tested = cards.map((one) => (one.id === 'b' ? { ...one, testsOut: true as const } : one))
  const all = [...tested, { ...card('more', 1, 3), isFurther: true as const }]
  const idsFor = (byLesson: ReturnType<typeof done>) =>
    getLearnerPath(all, byLesson, 'all')
      .map(({ id }) => id)
      .sort()
  expect(idsFor({})).toEqual(['a', 'b', 'c', 'more'])
  expect(idsFor(done('b'))).toEqual(['b', 'c', 'more'])
  expect(idsFor(done('a', 'b'))).toEqual(idsFor({}))
})

it('[D19] an optional lesson is passed over, and nothing requires it', () => {
  const primed = [...cards, { ...card('primer', 1, 0), isOptional: true as const }]
  const begun = { primer: { ...done('primer')['primer']!, passed: [] } }
  expect([nextLesson(primed, '', {})?.id, nextLesson(primed, 'primer', begun)?.id]).toEqual(['a', 'primer'])
  expect(['primer', 'a'].map((id) => placeText(primed, id, 'all'))).toEqual(['Optional', 'Lesson 1 of 2'])
  expect(findNextDestination(primed, 'primer', {}, 'all').path).toBe('/lesson/a')
  const all = done('a', 'b', 'c')
  expect(findNextDestination(primed, 'c', all, 'all').path).toBe('/certificate')
  expect(finishedWith(primed, all)).toEqual(cards)
  expect(summariseProgress(primed, all)).toMatchObject({ lessons: 3, finished: 3, minutesLeft: 0 })
})

describe('[U7] a lesson', () => {
  it('has its place in its part, and neighbours across parts', () => {
    expect(findLessonPosition(cards, 'b')).toMatchObject({
      part: { id: 'm1' },
      number: 2,
      previous: { id: 'a' },
      next: { id: 'c' },
    })
    expect(findLessonPosition(cards, 'c')).toMatchObject({ number: 1, previous: { id: 'b' }, next: undefined })
    expect(findLessonPosition(cards, 'folder')).toBeNull()
  })
  it('[U45] has core lessons as neighbours on the core path', () => {
    const marked = cards.map((one) => (one.id === 'b' ? { ...one, isFurther: true as const } : one))
    const onCorePath = (id: string) => findLessonPosition(marked, id, getLearnerPath(marked, {}, 'core', id))
    expect(onCorePath('a')?.next?.id).toBe('c')
    expect(onCorePath('c')?.previous?.id).toBe('a')
    expect(onCorePath('b')).toMatchObject({ previous: { id: 'a' }, next: { id: 'c' } })
  })
  it('[D26] has no neighbour that the test of its part has taken off the path', () => {
    const tested = cards.map((one) => (one.id === 'b' ? { ...one, testsOut: true as const } : one))
    const before = (byLesson: ReturnType<typeof done>) =>
      findLessonPosition(tested, 'b', getLearnerPath(tested, byLesson, 'all', 'b'))?.previous?.id
    expect([before({}), before(done('b'))]).toEqual(['a', undefined])
  })
  it('leads on to the next unfinished one, from the last to one that was left out, and then nowhere', () => {
    expect(findFollowingLesson(cards, 'a', {})?.id).toBe('b')
    expect(findFollowingLesson(cards, 'a', done('b'))?.id).toBe('c')
    expect(findFollowingLesson(cards, 'c', done('a'))?.id).toBe('b')
    expect(findFollowingLesson(cards, 'c', done('a', 'b'))).toBeUndefined()
  })
})

it('[U23] the last lesson of a part leads to its review, unless it is the only one', () => {
  expect(findNextDestination(cards, 'a', {}, 'all')).toMatchObject({ path: '/lesson/b' })
  expect(findNextDestination(cards, 'b', {}, 'all')).toMatchObject({
    path: '/part/m1/review',
    title: 'Review of part 1',
  })
  expect(findNextDestination(cards, 'c', done('a'), 'all')).toMatchObject({ path: '/lesson/b' })
  expect(findNextDestination(cards, 'c', done('a', 'b'), 'all')).toMatchObject({ path: '/certificate' })
})

it('a part says what it holds, and once there is a point how far the learner is', () => {
  expect(standingText(summariseProgress(cards, {}))).toBe('3 lessons, 30 points')
  expect(standingText(summariseProgress(cards, done('a')))).toBe('1 of 3 lessons, 1 of 30 points')
})

it('[K1] the recorded run tells what its chapters say: requests fail only while the link is cut and the service not yet fixed', () => {
  const [{ chapters, end }, responses] = [BUILT_IN_RUN, listResponses(BUILT_IN_RUN)]
  const statuses = (from: number, to: number) => [
    ...new Set(responses.filter(({ t }) => t >= from && t < to).map(({ status }) => status)),
  ]
  const [, cutOff, fixed, recovered] = chapters
  expect([statuses(0, cutOff!.from), statuses(cutOff!.from, fixed!.from), statuses(fixed!.from, end)]).toEqual([
    [200],
    [500],
    [200],
  ])
  expect(chapters.map(({ shows }) => nameFaultAt(BUILT_IN_RUN, 'payments', shows) === 'cut')).toEqual([
    false,
    true,
    true,
    false,
  ])
  expect(recovered!.from).toBeLessThan(end)
})

it('[U41] the incident of the day is a command only in a course that has one', () => {
  const titles = (its: LessonCard[]) => navigationCommands({ cards: its }, () => {}).map(({ title }) => title)
  expect(titles(cards)).not.toContain('Incident of the day')
  expect(titles([{ ...cards[0]!, daily: true }])).toContain('Incident of the day')
})

it('[U42] a result counts checks in a lesson, and is a pass or not in a sitting', () => {
  const half = { lessonId: 'a', passed: ['x'], total: 2, points: 3, pointsMax: 8 }
  const sitting: LessonCard = { ...cards[0]!, isSitting: true, minutes: 30 }
  expect(resultText(cards[0]!, half)).toBe('1 of 2 checks passed · 3 of 8 points')
  expect(resultText(sitting, undefined)).toBe('Not attempted · 30 min')
  expect(resultText(sitting, { ...half, passed: [], total: 1 })).toBe('Not passed yet · 3 of 8 points')
  expect(resultText(sitting, { ...half, total: 1 })).toBe('Passed · 3 of 8 points')
})

it('[U42] each incident is listed once, latest first; a pass stays, and damaged entries are skipped', () => {
  let stored: unknown = [{ day: 'yesterday', passed: true }, null, { day: '2027-01-02', passed: false }]
  const storage = { read: () => stored, write: (_: string, value: unknown) => Boolean((stored = value)) }
  for (const passed of [false, true, false]) recordIncident(storage, { day: '2027-01-01', passed })
  expect(readIncidents(storage)).toEqual([
    { day: '2027-01-02', passed: false },
    { day: '2027-01-01', passed: true },
  ])
})
