import { randomUUID } from 'node:crypto'
import { expect, it, onTestFinished, vi } from 'vitest'
import type { ExplainedTotal } from '../../src/contract/scheme.ts'
import type { OwnStanding } from '../../src/contract/school-learner.ts'
import type { ClassOverview } from '../../src/contract/school-teach.ts'
import type { Submission } from '../../src/contract/school.ts'
import { parseCsv } from '../../src/grading/csv.ts'
import { Grader, type Grade } from '../../src/grading/grader.ts'
import { DAY } from '../../src/school/limits.ts'
import { gradeSubmission } from '../../src/school/submissions/grading.ts'
import { ungraded } from '../../src/school/submissions/record-grade.ts'
import { LESSON, useSchool, type Person } from './fixture.ts'
import { addGraded, smallClass } from './grades.ts'

const GRADING = `seeds: [101]
lessons:
  01-first-endpoint:
    extensions: {Laerner Late: 2099-01-01 00:00Z, Learner 7: 2099-01-01 00:00Z}
    overrides: {Learner Twin: {excused: true}}
`
const test = useSchool([LESSON], { 'grading.yaml': GRADING })

const NO_DECISION = { extension: null, points: null, late: null, excused: false, comment: '' }

async function openClass() {
  const made = await smallClass(test)
  const { path, instructor } = made
  const rules = { due: test.time + DAY, late: 0.5, penaltyPerDay: 0, attempts: null }
  await test.json(instructor, 'PUT', `${path}/policies/${LESSON}`, rules)
  return {
    ...made,
    gradeOf: async (who: Person) => {
      const [{ points, doubt }] = await test.json<[OwnStanding]>(who, 'GET', `${path}/standings`)
      return points ?? doubt
    },
    decide: (who: Person, decision: object) =>
      test.json(instructor, 'PUT', `${path}/members/${who.id}/lessons/${LESSON}`, { ...NO_DECISION, ...decision }),
    /** The rows of a file, by name and heading. */
    download: async (file: string) => {
      const [head, ...rows] = parseCsv(await (await test.send(instructor, 'GET', `${path}/${file}`)).text(), ',')
      const named = ({ cells }: (typeof rows)[number]) =>
        Object.fromEntries(head!.cells.map((key, i) => [key, cells[i]]))
      return Object.fromEntries(rows.map((row) => [row.cells[0], named(row)]))
    },
  }
}

const COLUMN = 'Your first endpoint (11)'

it('[SC134] [SC135] [SC142] work that could not be graded is no 0 in any total or file, and the instructor is told', async () => {
  const { id, path, instructor, learner, gradeOf, decide, download } = await openClass()
  await addGraded(test, id, learner, ungraded('the grader failed'))
  test.time += 2 * DAY
  expect(await gradeOf(learner)).toBe('not-run')
  expect(await test.json<ExplainedTotal>(learner, 'GET', `${path}/total`)).toEqual({
    ...{ total: 0, outOf: 0 },
    lessons: { [LESSON]: 'doubt' },
  })
  for (const file of ['gradebook.csv', 'gradebook-moodle.csv'])
    expect((await download(file))['Learner']).toMatchObject({
      [COLUMN]: '',
      [file.includes('moodle') ? 'Total (100)' : 'Total']: '',
      'Not final': 'Your first endpoint (in doubt)',
    })
  expect((await test.json<ClassOverview>(instructor, 'GET', `${path}/overview`)).attention[0]).toMatchObject({
    kind: 'doubt',
    learners: [{ id: learner.id }],
    advice: expect.stringContaining('Regrade'),
  })
  // The work that was on time may be worth more than what is left of this.
  await addGraded(test, id, learner)
  expect(await gradeOf(learner)).toBe('not-run')
  await decide(learner, { points: 9 })
  expect(await gradeOf(learner)).toBe(9)
})

it('[SC134] a learner can replace work that could not be graded, or whose edits did not count', async () => {
  const { id, learner, gradeOf } = await openClass()
  await addGraded(test, id, learner, ungraded('compose.yaml cannot be read'))
  await addGraded(test, id, learner, { points: 3 })
  expect(await gradeOf(learner)).toBe(3)
  await addGraded(test, id, learner, { points: 6, doubt: 'edits' })
  expect(await gradeOf(learner)).toBe('edits')
  await addGraded(test, id, learner, { points: 5 })
  expect(await gradeOf(learner)).toBe(6)
})

it('[SC134] the same sitting from two learners gives neither a grade, until the instructor decides', async () => {
  const { id, learner, gradeOf, decide } = await openClass()
  const [copier, other] = [await test.addPerson('learner', id), await test.addPerson('learner', id)]
  const sitting = (hash: string) => ({ sitting: { passed: true, needed: 5, hash } as Grade['sitting'] })
  for (const hash of ['one', 'one']) await addGraded(test, id, learner, sitting(hash))
  await addGraded(test, id, other, sitting('other'))
  expect(await gradeOf(learner)).toBe(11)
  await addGraded(test, id, copier, sitting('one'))
  expect([await gradeOf(learner), await gradeOf(copier), await gradeOf(other)]).toEqual(['copied', 'copied', 11])
  await decide(learner, { points: 11 })
  expect([await gradeOf(learner), await gradeOf(copier)]).toEqual([11, 'copied'])
})

it('[SC134] a withheld seed that the solution fails gives no grade, and shows the learner no points', async () => {
  const { path, learner, gradeOf } = await openClass()
  const failed = { id: 'test_it', title: 'It', seed: 101, outcome: 'failed', points: 9, message: 'No' } as const
  const checks = [{ ...failed, hidden: false, hint: '', hash: '' }]
  const grade = vi.spyOn(Grader.prototype, 'grade').mockResolvedValue({ points: 2, pointsMax: 11, problem: '', checks })
  onTestFinished(() => grade.mockRestore())
  const submission = randomUUID()
  await test.json(learner, 'PUT', `${path}/submissions/${submission}`, { lesson: LESSON, files: {} })
  const attempt = { jobs: 1, seconds: 300, ended: new AbortController().signal, isLast: true }
  await gradeSubmission(test.school, { submission }, new Grader(), attempt)
  expect(await gradeOf(learner)).toBe('checks')
  const { result } = await test.json<Submission>(learner, 'GET', `${path}/submissions/${submission}`)
  expect(result).toMatchObject({ isHeld: true, points: 0 })
})

it('[SC134] a line of grading.yaml that may be meant for a learner leaves the work that it could change ungraded', async () => {
  const { id, gradeOf } = await openClass()
  const join = (name: string) => test.addPerson('learner', id, name)
  const [misspelt, neighbour, twin] = [await join('Learner Late'), await join('Learner 8'), await join('Learner Twin')]
  await join('Learner Twin')
  for (const who of [misspelt, twin]) await addGraded(test, id, who, { points: 2 })
  expect([await gradeOf(misspelt), await gradeOf(twin)]).toEqual([2, 'name'])
  test.time += 2 * DAY
  for (const who of [misspelt, neighbour]) await addGraded(test, id, who)
  expect([await gradeOf(misspelt), await gradeOf(neighbour)]).toEqual(['name', 5.5])
})

it('[SC135] [SC136] the files say what is not final, and Moodle’s has only what it accepts and learners may see', async () => {
  const { id, path, instructor, learner, decide, download } = await openClass()
  const [excused] = [await test.addPerson('learner', id, 'Excused'), await test.addPerson('learner', id, 'Idle')]
  await addGraded(test, id, learner)
  await decide(learner, { bonus: 2 })
  await decide(excused, { excused: true })
  test.time += 2 * DAY
  const release = (when: string) =>
    test.json(instructor, 'PUT', `${path}/scheme`, { lessons: { [LESSON]: { release: when } } })
  await release('on-request')
  expect(await test.json(instructor, 'GET', `${path}/gradebook/not-final`)).toEqual({ held: 1 })
  const held = 'Your first endpoint (held back, and not in the total)'
  expect((await download('gradebook.csv'))['Learner']).toMatchObject({ [COLUMN]: '13', Total: '0', 'Not final': held })
  expect((await download('gradebook-moodle.csv'))['Learner']).toMatchObject({ [COLUMN]: '', 'Not final': held })

  await release('at-once')
  expect(await download('gradebook-moodle.csv')).toMatchObject({
    Learner: { [COLUMN]: '11', 'Total (100)': '100', 'Cut to the maximum': expect.stringContaining('(13 of 11)') },
    Excused: { [COLUMN]: '', 'Total (100)': '' },
    Idle: { [COLUMN]: '0', 'Total (100)': '0' },
  })

  const rubric = { pointsMax: 9, startsFull: false, items: [] }
  await test.json(instructor, 'PUT', `${path}/rubrics/${LESSON}`, { rubric, follows: 0 })
  expect((await download('gradebook.csv'))['Learner']).toMatchObject({
    'Your first endpoint (20)': '',
    'Not final': 'Your first endpoint (waiting to be marked)',
  })
})
