import { randomUUID } from 'node:crypto'
import { expect, it, onTestFinished, vi } from 'vitest'
import type { Answer, Challenge } from '../../src/contract/defence.ts'
import { recordDraw } from '../../src/school/defences/draw.ts'
import { gradeDefence } from '../../src/school/defences/mark.ts'
import { startGrading } from '../../src/school/submissions/grading.ts'
import { defenceClass, DEFENDED } from './defence-class.ts'
import { useSchool } from './fixture.ts'
import { addGraded } from './grades.ts'

vi.setConfig({ testTimeout: 900_000 })
const PATIENCE = { timeout: 400_000, interval: 2000 }

const test = useSchool([DEFENDED])

const rightAnswer = ({ question, bug }: Challenge): Answer =>
  bug && question.kind === 'review'
    ? { kind: 'bug', prediction: question.options.indexOf(bug.symptom), proof: bug.proof }
    : { kind: 'approve' }

it('[DF21] [DF26] [DF27] draws other challenges for each member of a group, marks them, and replays the marks', async () => {
  const { classId, instructor, path, set, schedule, roll, rowOf, begin, standing } = await defenceClass(test)
  const [ada, bob] = [await test.addPerson('learner', classId), await test.addPerson('learner', classId)]
  await set('groups', { groups: { [ada.id]: 'Pair', [bob.id]: 'Pair' } })
  await set('scheme', { lessons: { [DEFENDED]: { isGroupWork: true } } })
  await schedule({ challenges: 2 })
  const { start, solution } = test.school.course.lessons.get(DEFENDED)!.lesson
  await test.json(ada, 'PUT', `${path}/submissions/${randomUUID()}`, {
    lesson: DEFENDED,
    files: { ...start, ...solution },
  })
  const readiness = async () => (await roll()).candidates.map((one) => one.readiness)
  expect(await readiness()).toEqual(['grading', 'grading'])
  onTestFinished(await startGrading(test.school, { jobs: 1, seconds: 300 }))
  await expect.poll(readiness, PATIENCE).toEqual(['ready', 'ready'])
  expect(new Set([...(await rowOf(ada)).challenge_ids!, ...(await rowOf(bob)).challenge_ids!]).size).toBe(4)

  const { sitting, challenges, predict, answer, result } = await begin(ada)
  for (const [i, given] of challenges.map(rightAnswer).entries()) {
    if (given.kind === 'bug') await predict(i, given.prediction)
    expect(await answer(i, given)).toBe('204 ')
  }
  await expect.poll(async () => (await standing(ada)).points, PATIENCE).toBe(2)
  expect((await standing(bob)).points).toBeNull()
  await test.json(instructor, 'POST', `${sitting}/replays`)
  const marks = (await result()).answers.map(({ mark }) => mark)
  await expect.poll(async () => (await result(instructor)).replay!.marks, PATIENCE).toEqual(marks)
})

it('[DF26] an answer that uses up its time gets no point, and the others are still marked', async () => {
  const { classId, schedule, rowOf, begin, standing } = await defenceClass(test)
  const who = await test.addPerson('learner', classId)
  await addGraded(test, classId, who, { lesson: DEFENDED })
  await schedule({ challenges: 2 })
  const [change, offers] = [
    { file: 'orders/main.py', source: '' },
    { tokens: [], faults: [] },
  ]
  const bug = { mistake: change, change, twin: change, line: 1, symptom: '', proof: [] }
  const challenges: Challenge[] = [
    { id: 'a', bug, question: { kind: 'catch', file: change.file, name: 'f', lines: [1, 1], template: '', offers } },
    { id: 'b', question: { kind: 'review', change, options: [], offers } },
  ]
  await recordDraw(test.school, await rowOf(who), challenges, 2, { revision: 0, ids: [] })
  const { answer, result } = await begin(who)
  await answer(0, { kind: 'tests', source: 'while True:\n    pass\n' })
  await answer(1, { kind: 'approve' })
  const answers = test.school.db
    .selectFrom('submissions')
    .selectAll()
    .where('id', '=', (await rowOf(who)).submission_id)
  const limits = { seconds: 1, ended: new AbortController().signal, isLast: false }
  await gradeDefence(test.school, await answers.executeTakeFirstOrThrow(), limits)
  expect((await result()).answers.map(({ mark }) => mark)).toMatchObject([
    { points: 0, reason: expect.stringContaining('stopped after 1 s') },
    { points: 1 },
  ])
  expect((await standing(who)).points).toBe(1)
})
