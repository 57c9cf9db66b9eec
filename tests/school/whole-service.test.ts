import { randomUUID } from 'node:crypto'
import { afterAll, expect, it, vi } from 'vitest'
import { getFileText } from '../../src/contract/files.ts'
import type { LessonFolder } from '../../src/contract/lesson-folder.ts'
import type { Publication, ShownLesson, Upload } from '../../src/contract/school-lessons.ts'
import type { LearnerInLesson, Regrade } from '../../src/contract/school-teach.ts'
import type { Submission } from '../../src/contract/school.ts'
import { Grader } from '../../src/grading/grader.ts'
import { proveUpload } from '../../src/school/lessons/prove-upload-job.ts'
import { gradeSubmission } from '../../src/school/submissions/grading.ts'
import { useSchool } from './fixture.ts'
import { smallClass } from './grades.ts'
import { GHOSTS, IN_OTHER_FILE } from './no-ghost-items.ts'

vi.setConfig({ testTimeout: 600_000, hookTimeout: 240_000 })

const test = useSchool()
const ATTEMPT = { jobs: 1, seconds: 200, ended: new AbortController().signal, isLast: false }
const CLIENT = 'api/inventory_client.py'
const grader = new Grader()
afterAll(() => grader.dispose())

function withLocked(path: string): LessonFolder {
  const text = getFileText(GHOSTS.files, 'lesson.md')!.replace('points:', `locked: [${path}]\npoints:`)
  return { ...GHOSTS, files: { ...GHOSTS.files, 'lesson.md': text } }
}

it('[G80] [SC130] [SC131] work in another file gets its points once the instructor unlocks that, and regrades', async () => {
  const { instructor, learner, path } = await smallClass(test)
  const as = <T>(method: string, address: string, body?: unknown) =>
    test.json<T>(instructor, method, path + address, body)
  const publish = async ({ id, basedOn }: Upload) => {
    await proveUpload(test.school, { upload: id }, ATTEMPT)
    return as<Publication>('POST', `/uploads/${id}/publication`, { basedOn })
  }
  const shown = () => test.json<ShownLesson>(learner, 'GET', `${path}/lessons/${GHOSTS.id}`)
  const dialog = () => as<LearnerInLesson>('GET', `/members/${learner.id}/lessons/${GHOSTS.id}`)
  const submission = randomUUID()
  const result = async () => (await test.json<Submission>(learner, 'GET', `${path}/submissions/${submission}`)).result!

  await publish(await as<Upload>('POST', '/uploads', { folder: withLocked(CLIENT), basedOn: null }))
  const files = { ...(await shown()).start, ...IN_OTHER_FILE }
  await test.json(learner, 'PUT', `${path}/submissions/${submission}`, { lesson: GHOSTS.id, files })
  await gradeSubmission(test.school, { submission }, grader, ATTEMPT)
  expect(await result()).toMatchObject({ points: 0, pointsMax: 6, uncounted: [CLIENT] })
  expect((await dialog()).works).toMatchObject([{ uncounted: [CLIENT] }])

  const correction = { folder: withLocked('api/Dockerfile'), basedOn: 1 }
  expect(await publish(await as<Upload>('POST', '/uploads', correction))).toMatchObject({
    sentences: expect.arrayContaining([
      `Learners’ edits now count in ${CLIENT}.`,
      'The lesson now locks api/Dockerfile.',
    ]),
    learners: [],
    outdated: 1,
  })
  expect((await shown()).editable).toEqual([CLIENT])
  expect((await dialog()).standing).toMatchObject({ points: null, doubt: 'edits', isOutdated: true })

  const regrades = `/regrades/${GHOSTS.id}`
  await as('PUT', regrades)
  const { id } = await as<Regrade>('GET', regrades)
  await gradeSubmission(test.school, { submission, regrade: id }, grader, ATTEMPT)
  expect(await as('POST', `${regrades}/application`, { id })).toMatchObject({
    learners: [{ lessons: [{ before: null, after: { points: 6 } }] }],
  })
  const regraded = await result()
  expect([regraded.points, regraded.uncounted]).toEqual([6, undefined])
  // [G83] The lesson's own checks are worth its 4 points, as in the page.
  expect(Object.fromEntries(regraded.checks.map(({ title, points, cost }) => [title, [points, cost]]))).toEqual({
    'A refused item is not listed': [4, undefined],
    'A hidden check': [2, undefined],
    'api lists an item after creating it': [0, 1],
    'api passes each item on to inventory': [0, 1],
  })
})
