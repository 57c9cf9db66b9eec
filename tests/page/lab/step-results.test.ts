import { expect, it } from 'vitest'
import type { CheckResult } from '../../../src/contract/grade.ts'
import type { Lesson } from '../../../src/contract/lesson.ts'
import { hasNamedPassed, summariseChecks } from '../../../src/page/shared/stores/progress/check-summary.ts'
import { findStepFrontier } from '../../../src/page/lab/stores/step-results.ts'

const lesson = {
  start: {},
  solution: {},
  guards: ['test_guard'],
  steps: ['a', 'b', 'c'].map((id) => ({ id, title: id, when: [{ on: 'check', name: `test_${id}` }] })),
} as unknown as Lesson

const summaries = (passing: string[], all = ['a', 'b', 'c', 'unnamed', 'guard']) =>
  summariseChecks(
    all.map(
      (name) =>
        ({ id: `checks/test.py::test_${name}`, outcome: passing.includes(name) ? 'passed' : 'failed' }) as CheckResult,
    ),
  )

it('[U71] leaves the failures of later steps for later, but not those of the next step or of a guard', () => {
  const { done, of, next, later } = findStepFrontier(lesson, summaries(['a']))!
  expect([done, of, next.id]).toEqual([1, 3, 'b'])
  expect(later.map(({ id }) => id.split('::')[1])).toEqual(['test_c', 'test_unnamed'])
})

it('[U71] folds nothing before the first step, after the last, or once a later step passes', () => {
  for (const passing of [[], ['a', 'b', 'c'], ['a', 'c']])
    expect(findStepFrontier(lesson, summaries(passing))).toBeNull()
})

it('[U70] a check with cases passes only with all of them', () => {
  const cases = ['a[1]', 'a[2]']
  expect([['a[1]'], cases].map((passing) => hasNamedPassed(summaries(passing, cases), 'test_a'))).toEqual([false, true])
})
