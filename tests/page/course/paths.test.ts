import { describe, expect, it } from 'vitest'
import type { LessonCard } from '../../../src/contract/lesson.ts'
import { buildRecordFiles } from '../../../src/page/certificates/stores/record-files.ts'
import { isFollowedByReview, placeText } from '../../../src/page/course/lesson-position.ts'
import {
  findNextDestination,
  findPositionOnPath,
  getLearnerPath,
  nextLesson,
} from '../../../src/page/course/next-lesson.ts'
import { getPathName } from '../../../src/page/course/path-name.ts'
import { findPart } from '../../../src/page/course/path-as-part.ts'
import { findPathAfter, listStartAnswers } from '../../../src/page/course/paths.ts'
import { COURSE, idsOf, passed } from '../sample-course.ts'
import { sampleLesson } from '../sample-lesson.ts'

const without = (...keys: (keyof LessonCard)[]): LessonCard[] =>
  COURSE.map((card) => ({ ...card, ...Object.fromEntries(keys.map((key) => [key, undefined])) }))

describe('[D28] Start', () => {
  const answers = (cards: LessonCard[]) =>
    listStartAnswers(cards, () => '').map(({ title, name, first }) => `${title}: ${name} from ${first.id}`)

  it('offers the short course, the core path and the primer', () =>
    expect(answers(COURSE)).toEqual([
      'The short course: short from a',
      'The core path: core from a',
      'The primer first: core from primer',
    ]))
  it('offers the whole course if there is room', () => {
    expect(answers(without('isInShortCourse', 'isFurther'))).toEqual([
      'The whole course: all from a',
      'The primer first: all from primer',
    ])
    expect(answers(without('isInShortCourse').slice(1))).toEqual([
      'The core path: core from a',
      'The whole course: all from a',
    ])
  })
  it('asks nothing if there is nothing to choose', () => {
    expect(answers(without('isInShortCourse', 'isFurther', 'isOptional'))).toEqual([])
    expect(answers([])).toEqual([])
  })
  it('leads back to a primer that was only opened', () => expect(nextLesson(COURSE, 'primer', {})?.id).toBe('primer'))
})

describe('[D28] the path', () => {
  it('is what `corePath` says in settings that have no other', () => {
    expect([true, false].map((corePath) => getPathName(COURSE, { path: null, corePath }))).toEqual(['core', 'all'])
    expect(getPathName(COURSE, {})).toBe('all')
  })
  it('is the next longer one in a course that lacks it', () => {
    const courses = [COURSE, without('isInShortCourse'), without('isInShortCourse', 'isFurther')]
    expect(courses.map((cards) => getPathName(cards, { path: 'short' }))).toEqual(['short', 'core', 'all'])
  })
})

describe('[D27] on the short course', () => {
  it('lessons are counted across parts', () =>
    expect(['a', 'd', 'c', 'primer'].map((id) => placeText(COURSE, id, 'short'))).toEqual([
      'Lesson 1 of 4',
      'Lesson 3 of 4',
      'Not on your path',
      'Optional',
    ]))
  it('neighbours are its own, and no review of a part comes between', () => {
    const place = findPositionOnPath(COURSE, 'd', {}, 'short')!
    expect([place.previous?.id, place.next?.id, isFollowedByReview(place)]).toEqual(['b', 'drill', false])
    expect(findNextDestination(COURSE, 'b', passed('a', 'b'), 'short').path).toBe('/lesson/d')
    expect(findNextDestination(COURSE, 'c', {}, 'short').path).toBe('/lesson/d')
  })
  it('the last lesson leads to one that was left out, and then to the end', () => {
    expect(findNextDestination(COURSE, 'drill', passed('a', 'd'), 'short').path).toBe('/lesson/b')
    expect(findNextDestination(COURSE, 'drill', passed('a', 'b', 'd'), 'short').path).toBe('/part/short-course/review')
  })
  it('nobody tests out, because the record lists each lesson', () =>
    expect(idsOf(getLearnerPath(COURSE, passed('test'), 'short'))).toEqual(['a', 'b', 'd', 'drill']))
  it('the record keeps the work of two lessons with one name apart', async () => {
    const ids = ['one/01-intro', 'two/01-intro', 'two/02-more']
    const work = { edits: { 'mine.py': '' }, version: '', sandbox: '', checks: [] }
    const byLesson = Object.fromEntries(ids.map((id) => [id, { ...passed(id)[id]!, work }]))
    const cards = ids.map((id) => ({ ...COURSE[1]!, id }))
    const files = await buildRecordFiles('', cards, byLesson, async () => sampleLesson)
    expect(Object.keys(files).filter((name) => name.endsWith('mine.py'))).toEqual([
      'one-01-intro/mine.py',
      'two-01-intro/mine.py',
      '02-more/mine.py',
    ])
  })
})

describe('[D31] the on-call path', () => {
  const cards = COURSE.map((card) =>
    ['further', 'c', 'drill'].includes(card.id) ? { ...card, isOnCall: true as const } : card,
  )

  it('is offered beside the others, and only by a course that has one', () => {
    expect(listStartAnswers(cards, () => '').map(({ name, first }) => `${name} from ${first.id}`)).toEqual([
      'short from a',
      'on-call from further',
      'core from a',
      'core from primer',
    ])
    expect(getPathName(COURSE, { path: 'on-call' })).toBe('core')
  })
  it('leads through its own lessons to its own record, and then to the core path', () => {
    expect(placeText(cards, 'c', 'on-call')).toBe('Lesson 2 of 3')
    expect(findNextDestination(cards, 'further', passed('further'), 'on-call').path).toBe('/lesson/c')
    expect(findNextDestination(cards, 'drill', passed('further', 'c'), 'on-call').path).toBe('/part/on-call/review')
    expect(idsOf(findPart(cards, 'on-call')!.cards)).toEqual(['further', 'c', 'drill'])
    expect([findPathAfter(cards, 'short')?.name, findPathAfter(cards, 'on-call')?.name]).toEqual(['core', 'core'])
  })
})
