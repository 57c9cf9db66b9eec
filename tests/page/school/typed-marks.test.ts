import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { fitToSubmission, openTyped, type MarkDraft } from '../../../src/page/school/stores/typed-marks.ts'
import { fakeWebStorage } from '../fake-web-storage.ts'

const MARK: MarkDraft = {
  ...{ items: ['names'], adjustment: -1, text: 'Well done.', submission: 'first', follows: 0 },
  comments: [{ path: 'a.py', line: 3, text: 'Why?' }],
}
const NOTHING = { drafts: {}, answers: {} }

const room = { isFull: false }
beforeEach(() => {
  room.isFull = false
  vi.stubGlobal('window', { localStorage: fakeWebStorage(room) })
})
afterEach(() => void vi.unstubAllGlobals())

it('[SC190] what two tabs have typed outlasts a reload, for this account and class alone', () => {
  const [one, two] = [openTyped('marker', 'class'), openTyped('marker', 'class')]
  const typed = { drafts: { 'a/b one': MARK }, answers: { question: 'Yes.' } }
  one.write(NOTHING, typed)
  two.write(NOTHING, { ...NOTHING, drafts: { 'a/b two': MARK } })
  expect(openTyped('marker', 'class').read()).toEqual({ ...typed, drafts: { 'a/b one': MARK, 'a/b two': MARK } })
  expect([openTyped('other', 'class').read(), openTyped('marker', 'other').read()]).toEqual([NOTHING, NOTHING])
  one.write(typed, { drafts: {}, answers: { question: '' } })
  expect(openTyped('marker', 'class').read()).toEqual({ drafts: { 'a/b two': MARK }, answers: {} })
})

it('[SC190] a mark that the browser refuses is known to be unstored, until it is saved', () => {
  const [storage, typed] = [openTyped('marker', 'class'), { ...NOTHING, drafts: { 'a/b one': MARK } }]
  room.isFull = true
  storage.write(NOTHING, typed)
  expect(storage.isStored()).toBe(false)
  storage.write(typed, NOTHING)
  expect(storage.isStored()).toBe(true)
})

it('[SC190] comments on lines keep their words if other work has been handed in meanwhile', () => {
  expect(fitToSubmission(MARK, 'first')).toBe(MARK)
  expect(fitToSubmission(MARK, 'second')).toEqual({
    ...MARK,
    ...{ submission: 'second', comments: [], text: 'Well done.\na.py, line 3 of an earlier submission: Why?' },
  })
})
