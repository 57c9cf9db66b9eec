import { expect, it } from 'vitest'
import { LESSONS } from '../../tools/testing/course.ts'
import { WALKS } from './walks.ts'

it('there is a walk through each lesson', () => {
  expect(Object.keys(WALKS)).toEqual(LESSONS)
})
