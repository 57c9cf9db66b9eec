import { expect, it } from 'vitest'
import type { OwnStanding } from '../../src/contract/school-learner.ts'
import type { MarkingList, OwnFeedback, Rubric, WorkToMark } from '../../src/contract/school-marking.ts'
import type { ClassScheme } from '../../src/contract/school-scheme.ts'
import type { ClassOverview, ClassProgress, LearnerInLesson } from '../../src/contract/school-teach.ts'
import { LESSON, useSchool, type Person } from './fixture.ts'
import { addGraded, smallClass } from './grades.ts'

const test = useSchool()

const rubricWith = (points: number): Rubric => ({
  pointsMax: 5,
  startsFull: true,
  items: [{ id: 'names', text: 'Unclear names', points }],
})

async function classWithRubric() {
  const made = await smallClass(test)
  const { path, instructor } = made
  await test.json(instructor, 'PUT', `${path}/rubrics/${LESSON}`, { rubric: rubricWith(-2), follows: 0 })
  const open = (whose: Person) =>
    test.json<WorkToMark>(instructor, 'GET', `${path}/members/${whose.id}/marks/${LESSON}`)
  const mark = (marker: Person, whose: Person, { submission, revision }: WorkToMark, more: object = {}) =>
    test.send(marker, 'PUT', `${path}/members/${whose.id}/marks/${LESSON}`, {
      ...{ submission, follows: revision, items: ['names'], adjustment: 0, text: '', comments: [] },
      ...more,
    })
  return {
    ...made,
    open,
    mark,
    list: () => test.json<MarkingList>(instructor, 'GET', `${path}/marking/${LESSON}`),
    standingOf: async (who: Person) => (await test.json<OwnStanding[]>(who, 'GET', `${path}/standings`))[0]!,
  }
}

it('[SC117] an assistant marks, the learner reads it, and a changed item changes the grade', async () => {
  const { id, path, instructor, learner, open, mark, list, standingOf } = await classWithRubric()
  await addGraded(test, id, learner, { points: 1 })
  const work = await open(learner)
  const cell = async () =>
    (await test.json<ClassProgress>(instructor, 'GET', `${path}/progress`)).learners[0]!.cells[LESSON]
  expect(await cell()).toHaveProperty('isUnmarked', true)
  expect(work.files.map((file) => file.path)).toEqual(['orders/notes.txt'])
  const comments = [{ path: 'orders/notes.txt', line: 1, text: 'What is this for?' }]
  const assistant = await test.addPerson('assistant', id)
  expect((await mark(assistant, learner, work, { comments: [{ ...comments[0], line: 2 }] })).status).toBe(422)
  expect((await mark(assistant, learner, work, { comments })).status).toBe(200)
  expect(await standingOf(learner)).toMatchObject({ points: 4, marks: { points: 3, pointsMax: 5 } })
  expect(await cell()).not.toHaveProperty('isUnmarked')
  expect((await test.json<OwnFeedback>(learner, 'GET', `${path}/feedback/${LESSON}`)).mark).toMatchObject({
    items: [{ text: 'Unclear names', points: -2 }],
    comments: [{ ...comments[0], code: work.submission }],
  })
  const { revision, remarks } = await list()
  expect(remarks).toEqual(['What is this for?'])
  const change = { rubric: rubricWith(-0.5), follows: revision }
  expect(await test.json(instructor, 'PUT', `${path}/rubrics/${LESSON}`, { ...change, isPreview: true })).toMatchObject(
    { learners: [{ lessons: [{ after: { points: 5.5 } }] }] },
  )
  await test.json(instructor, 'PUT', `${path}/rubrics/${LESSON}`, change)
  expect((await standingOf(learner)).points).toBe(5.5)
})

it('[SC117] two markers never overwrite each other, and a better hand-in asks for a new mark', async () => {
  const { id, path, instructor, learner, open, mark, list } = await classWithRubric()
  await addGraded(test, id, learner, { points: 1 })
  const work = await open(learner)
  await mark(await test.addPerson('assistant', id, 'The Assistant'), learner, work)
  const refused = await mark(instructor, learner, work, { items: [] })
  expect([refused.status, await refused.text()]).toEqual([409, expect.stringContaining('The Assistant')])
  await addGraded(test, id, learner)
  expect((await list()).entries).toMatchObject([{ state: 'outdated' }])
  const { learners } = await test.json<ClassProgress>(instructor, 'GET', `${path}/progress`)
  expect(learners[0]!.cells[LESSON]).toHaveProperty('isUnmarked', true)
  const { lessons } = await test.json<ClassScheme>(instructor, 'GET', `${path}/scheme`)
  expect(lessons.find(({ lesson }) => lesson === LESSON)).toMatchObject({ unmarked: 0, outdated: 1 })
  expect(await test.json(learner, 'GET', `${path}/feedback/${LESSON}`)).toHaveProperty('isOutdated', true)
})

it('[SC27] [SC117] a deduction by the rubric does not undo a pass', async () => {
  const { id, instructor, learner, open, mark, standingOf } = await classWithRubric()
  await addGraded(test, id, learner)
  await mark(instructor, learner, await open(learner))
  const { points, pointsMax, isPassed } = await standingOf(learner)
  expect([points, isPassed]).toEqual([pointsMax - 2, true])
})

it('[SC27] more points by hand never undo a pass, and too few do', async () => {
  const { id, path, instructor, learner, standingOf } = await classWithRubric()
  await addGraded(test, id, learner)
  const { points: ofChecks } = await standingOf(learner)
  const passes = []
  for (const more of [-0.5, 0, 0.5, 3.5, 5]) {
    const decision = { extension: null, points: ofChecks! + more, late: null, excused: false, comment: '' }
    await test.json(instructor, 'PUT', `${path}/members/${learner.id}/lessons/${LESSON}`, decision)
    passes.push((await standingOf(learner)).isPassed)
  }
  expect(passes).toEqual([false, true, true, true, true])
})

it('[SC118] [SC119] a question gets one answer, and the learner is told until they have looked', async () => {
  const { id, path, instructor, learner, standingOf } = await classWithRubric()
  await addGraded(test, id, learner)
  expect((await standingOf(learner)).news).toBeUndefined()
  const ask = async () => (await test.send(learner, 'POST', `${path}/questions/${LESSON}`, { text: 'Why?' })).status
  expect([await ask(), await ask()]).toEqual([204, 409])
  const { attention } = await test.json<ClassOverview>(instructor, 'GET', `${path}/overview`)
  expect(attention).toContainEqual(
    expect.objectContaining({ kind: 'question', learners: [{ id: learner.id, name: 'Learner' }] }),
  )
  const { questions } = await test.json<LearnerInLesson>(
    instructor,
    'GET',
    `${path}/members/${learner.id}/lessons/${LESSON}`,
  )
  const answer = async (who: Person, inClass = path) =>
    (await test.send(who, 'PUT', `${inClass}/answers/${questions[0]!.id}`, { text: 'Because.' })).status
  const elsewhere = await smallClass(test)
  expect([
    await answer(elsewhere.instructor, elsewhere.path),
    await answer(instructor),
    await answer(instructor),
  ]).toEqual([404, 204, 409])
  const { news } = await standingOf(learner)
  expect([news, (await standingOf(learner)).news]).toEqual([expect.any(String), news])
  await test.json(learner, 'POST', `${path}/seen-news`, { news: [news] })
  expect((await standingOf(learner)).news).toBeUndefined()
})
