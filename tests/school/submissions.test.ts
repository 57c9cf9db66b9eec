import { randomUUID } from 'node:crypto'
import { expect, it } from 'vitest'
import { DAY } from '../../src/school/limits.ts'
import { startGrading } from '../../src/school/submissions/grading.ts'
import { getFileText, type Files } from '../../src/contract/files.ts'
import type { LessonStanding, Submission } from '../../src/contract/school.ts'
import { LESSON, useSchool, type Person } from './fixture.ts'

const test = useSchool([LESSON], {
  'grading.yaml': 'lessons:\n  01-first-endpoint: {due: 2027-01-02 00:00+00:00, penalty_per_day: 25%}\n',
  '01-first-endpoint/checks/test_more.py': `import pytest

@pytest.mark.hidden
@pytest.mark.hint("Look again.")
def test_secret(lab):
    """The secret title"""
    assert lab.get("http://orders:8001/extra").status == 404, "the secret message"
`,
})

const lesson = () => test.school.course.lessons.get(LESSON)!.lesson
/** It fails only the withheld check. */
const solved = (more = ''): Files => ({
  ...lesson().start,
  'orders/main.py': `${getFileText(lesson().solution, 'orders/main.py')}\napp.get("/extra")(lambda: 1)\n`,
  'orders/notes.txt': more,
})
const handIn = (who: Person, inClass: string, files: Files, id: string = randomUUID()) =>
  test.send(who, 'PUT', `/api/classes/${inClass}/submissions/${id}`, { lesson: LESSON, files })

/** Grades all that waits, and returns the submissions' learners in the order of their grades. */
async function gradeAll(): Promise<string[]> {
  const { db } = test.school
  const waiting = () => db.selectFrom('submissions').select('id').where('key', 'is', null).execute()
  const stop = await startGrading(test.school, { jobs: 1, seconds: 300 })
  await expect.poll(waiting, { timeout: 110_000 }).toEqual([])
  await stop()
  const jobs = await test.school.queue.boss.findJobs('grade')
  return jobs.toSorted((a, b) => +a.startedOn - +b.startedOn).map(({ groupId }) => groupId!)
}

it('[SC3] grades with the withheld checks, once, and lets no learner hold up another', async () => {
  const inClass = await test.addClass()
  await test.releaseAtOnce(inClass, LESSON)
  const [eager, patient] = [await test.addPerson('learner', inClass), await test.addPerson('learner', inClass)]
  const id = randomUUID()
  const sent = [await handIn(eager, inClass, solved('\0'), id), await handIn(eager, inClass, solved('\0'), id)]
  for (let i = 0; i < 3; i++) sent.push(await handIn(eager, inClass, lesson().start))
  sent.push(await handIn(patient, inClass, solved(), id), await handIn(patient, inClass, lesson().start))
  expect(sent.map(({ status }) => status)).toEqual([200, 200, 200, 200, 429, 409, 200])

  expect(await gradeAll()).toEqual([eager.id, patient.id, eager.id, eager.id])
  const address = `/api/classes/${inClass}/submissions/${id}`
  const { result } = await test.json<Submission>(eager, 'GET', address)
  expect(result).toMatchObject({ points: lesson().points, pointsMax: lesson().points + 1 })
  expect(result!.checks).toContainEqual(expect.objectContaining({ title: 'A hidden check', hint: 'Look again.' }))
  expect(JSON.stringify(result)).not.toContain('secret')
  expect((await test.send(patient, 'GET', address)).status).toBe(404)
  const [standing] = await test.json<LessonStanding[]>(eager, 'GET', `/api/classes/${inClass}/standings`)
  expect(standing).toMatchObject({ points: lesson().points, best: id, attempts: 2, isLate: false })
})

it('[SC4] takes the penalty of grading.yaml off late work', async () => {
  const inClass = await test.addClass()
  const learner = await test.addPerson('learner', inClass)
  test.time += 2.5 * DAY
  await handIn(learner, inClass, solved('\0'))
  await gradeAll()
  const [standing] = await test.json<LessonStanding[]>(learner, 'GET', `/api/classes/${inClass}/standings`)
  expect(standing).toMatchObject({ points: lesson().points / 2, isLate: true })
})
