import { isDeepStrictEqual } from 'node:util'
import { expect } from 'vitest'
import type { Effect } from '../../../src/contract/school-actions.ts'
import { totalOf } from './model-total.ts'
import { gradeOf } from './model.ts'
import type { Student } from './section.ts'
import type { Term } from './term.ts'

/** A preview must say what an action does to the model. That the school then does the same is checked after each event. */

/** Calls `change`, which acts on the model. */
export function expectClassEffect(term: Term, effect: Effect, change: () => unknown): void {
  const earlier = term.members.map((student) => totalOf(student, term))
  change()
  const expected = term.members
    .map((student, i) => ({ name: student.name, before: earlier[i]!, after: totalOf(student, term) }))
    .filter(({ before, after }) => before.total !== after.total || before.outOf !== after.outOf)
  const listed = effect.learners
    .map(({ learner: { name }, total }) => ({ name, ...total }))
    .filter(({ before, after }) => !isDeepStrictEqual(before, after))
  expect(
    listed.sort((a, b) => a.name.localeCompare(b.name)),
    'the preview',
  ).toEqual(expected)
}

/** Previews an action on one learner, and takes it in the model, with `change`, and in the school. */
export async function actOnLearner(
  term: Term,
  student: Student,
  address: string,
  body: object,
  change: () => unknown,
): Promise<void> {
  const request = [term.owner, 'PUT', `${term.path}/members/${student.account.id}/${address}`] as const
  const { learners } = await term.json<Effect>(...request, { ...body, isPreview: true })
  const effect = learners.find(({ learner }) => learner.id === student.account.id)
  const gradesNow = () => term.lessons.map((lesson) => gradeOf(student, lesson).points)
  const [before, earlier] = [totalOf(student, term), gradesNow()]
  change()
  expect(effect?.total ?? { before, after: before }, 'the preview').toMatchObject({
    before,
    after: totalOf(student, term),
  })
  const previewed = term.lessons.map(({ id }, i) => {
    const listed = effect?.lessons.find(({ lesson }) => lesson === id)
    return listed ? (listed.after?.points ?? null) : earlier[i]
  })
  expect(previewed, 'the preview').toEqual(gradesNow())
  await term.json(...request, body)
}
