import { describe, expect, it } from 'vitest'
import type { PathName } from '../../../src/page/shared/stores/settings.ts'
import { toLocalDay } from '../../../src/page/shared/stores/progress/study-days.ts'
import { isReadyForIncident } from '../../../src/page/home/incident.ts'
import { findGoal } from '../../../src/page/home/goal.ts'
import { reviewsText } from '../../../src/page/practice/daily/reviews-due.ts'
import { stepText } from '../../../src/page/home/step-text.ts'
import { listRecentDays, listStudyDays } from '../../../src/page/home/study-calendar.ts'
import { COURSE, idsOf, passed } from '../sample-course.ts'

const at = (day: number, hour: number): number => new Date(2027, 2, day, hour, 30).getTime()

describe('[D29] the next goal', () => {
  const goal = (name: PathName, next: string, ...ids: string[]) => {
    const found = findGoal(
      COURSE,
      passed(...ids),
      name,
      COURSE.find(({ id }) => id === next),
    )
    return found && [found.title, ...idsOf(found.cards)]
  }
  it('is the end of the present part, on the learner’s path', () => {
    expect(goal('core', 'b', 'a')).toEqual(['Finish part 1: Part 1', 'a', 'b', 'test'])
    expect(goal('all', 'd', 'a')).toEqual(['Finish part 2: Part 2', 'c', 'd'])
  })
  it('is the record on the short course, and then the core path', () => {
    expect(goal('short', 'b', 'a')).toEqual(['Your record of the short course', 'a', 'b', 'd', 'drill'])
    expect(goal('short', '', 'a', 'b', 'd', 'drill')?.[0]).toBe('The core path')
  })
  it('is gone when everything is finished', () => {
    for (const name of ['short', 'core', 'all'] as const) expect(goal(name, '', ...idsOf(COURSE))).toBeUndefined()
  })
})

it('[D29] the current step is the lesson’s own', () => {
  const steps = ['Run', 'Write', 'Break'].map((title) => ({ id: title, title, when: [] }))
  expect(stepText(steps, ['Run', 'Break', 'gone'])).toBe('Step 2 of 3: Write')
  expect(stepText(steps, ['Run', 'Write', 'Break'])).toMatch(/^Every step is done/)
  expect(stepText([], [])).toBe('')
})

it('[D29] the reviews are those of today, and never the backlog', () => {
  const pull = { lessonId: 'a', kind: 'pull', name: 'x' } as const
  const none = { today: [], more: [], postponed: 0, done: 0, next: null }
  expect(reviewsText({ ...none, today: [pull, { ...pull, kind: 'question' }], more: [pull] })).toEqual({
    figure: '2 items for today',
    detail: 'About 4 minutes.',
    isDue: true,
  })
  expect(reviewsText({ ...none, done: 3, more: [pull] })).toMatchObject({ figure: 'Done for today', isDue: false })
  expect(reviewsText({ ...none, done: 3, more: [pull], postponed: 1 }).detail).toMatch(/^1 more item is due/)
  expect(reviewsText({ ...none, next: at(5, 0) }).detail).toMatch(/Friday,? 5 March/)
})

it('[D29] the incident of the day is advertised to those who know the parts before it', () => {
  const results = [passed(), passed('a', 'b', 'd', 'drill'), passed('test', 'c', 'd')]
  expect(results.map((byLesson) => isReadyForIncident(COURSE, byLesson))).toEqual([false, false, true])
  expect(isReadyForIncident(COURSE.slice(0, -2), passed(...idsOf(COURSE)))).toBe(false)
})

describe('[D30] the days of study', () => {
  it('include the local dates of earlier passes and reviews, once each', () => {
    const reviewed = [`${at(2, 0)} good pull x`, `${at(3, 23)} missed question y`, 'damaged']
    const results = [{ ...passed('a')['a']!, finished: at(1, 23), reviewed }, passed('b')['b']!]
    expect(listStudyDays(['2027-03-09', '2027-03-02'], results)).toEqual(
      ['01', '02', '03', '09'].map((day) => `2027-03-${day}`),
    )
  })
  it('leave out a time that is no date', () =>
    expect(listStudyDays([], [{ ...passed('a')['a']!, finished: 1e300 }])).toEqual([]))
  it('are shown from a Monday up to today', () => {
    const ends = (now: number) => [0, -1].map((i) => toLocalDay(listRecentDays(now, 4).at(i)!))
    expect([ends(at(28, 23)), ends(at(29, 0))]).toEqual([
      ['2027-03-01', '2027-03-28'],
      ['2027-03-08', '2027-03-29'],
    ])
  })
})
