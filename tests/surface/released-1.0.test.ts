import { randomUUID } from 'node:crypto'
import { describe, expect, it, onTestFinished } from 'vitest'
import type { ShownLesson } from '../../src/contract/school-lessons.ts'
import type { LessonStanding } from '../../src/contract/school.ts'
import { loadLessons } from '../../src/course/lesson/load.ts'
import { Grader } from '../../src/grading/grader.ts'
import { gradeSubmission } from '../../src/school/submissions/grading.ts'
import { faultline, folder } from '../cli/faultline.ts'
import type { Person } from '../school/fixture.ts'
import { expectSameResponses, since10 } from './released/announced.ts'
import { released, releasedJson } from './released/files.ts'
import { fixedIn } from './released/lesson-digests.ts'
import { restoring, useReleasedSchool } from './released/school.ts'

function courseWith(files: Record<string, string>): string {
  const { dir, remove } = folder(files)
  onTestFinished(remove)
  return dir
}

describe('a school from the backup of release 1.0.0', () => {
  const people = releasedJson<Record<'owner' | 'one', Person>>('1.0/school/test-only-credentials.json')
  const { inClass, lesson, responses, ...stopped } = releasedJson<{
    origin: string
    stoppedAt: number
    inClass: string
    lesson: string
    responses: { who: keyof typeof people; address: string; body: object }[]
  }>('1.0/school/expected.json')
  const test = useReleasedSchool('1.0/course.json', restoring('1.0/school/school.backup'), stopped)

  it('has the lesson that was published from the page, its editions, and the graded submission', async () => {
    const wholeService = ['The grading has changed.', 'Learners’ edits now count in orders/Dockerfile.']
    expect(test.change).toMatchObject({
      lessons: [
        { id: '01-rest-apis/01-first-endpoint', sentences: wholeService },
        { id: '02-hello/01-hello', sentences: wholeService },
        { id: '09-exam/01-words', sentences: [expect.stringContaining('it has one attempt')] },
      ],
      grades: [],
    })
    expect(test.report).toBe('')
    expect(test.upgrade).toMatch(/changes 1 total:\n.*from 2 of 5 to 2 of 18\. Lessons without a deadline now count/)
    await expectSameResponses(test, { people, responses, ...stopped }, since10)
  })

  it('grades a new submission to that lesson, with its withheld check', async () => {
    const { start } = await test.json<ShownLesson>(people.one, 'GET', `${inClass}/lessons/${lesson}`)
    const main = `${start['orders/main.py'] as string}\napp.get("/hello")(lambda: {"hello": "world"})\n`
    const submission = randomUUID()
    const files = { ...start, 'orders/main.py': main }
    await test.json(people.one, 'PUT', `${inClass}/submissions/${submission}`, { lesson, files })
    const grader = new Grader()
    onTestFinished(() => grader.dispose())
    const attempt = { jobs: 1, seconds: 300, ended: new AbortController().signal, isLast: false }
    await gradeSubmission(test.school, { submission }, grader, attempt)
    expect(await test.json<LessonStanding[]>(people.one, 'GET', `${inClass}/standings`)).toContainEqual(
      expect.objectContaining({ lesson, points: 5, pointsMax: 5, attempts: 2, best: submission }),
    )
  })
})

it('a sitting that was handed in with release 1.0.0 earns the same points', async () => {
  const course = courseWith(releasedJson('1.0/course.json'))
  const file = released('1.0/browser/sitting.json')
  const { stdout, stderr } = await faultline(course, 'test', file, '--lesson', 'lessons/09-exam/01-words', '--json')
  expect(stdout, stderr).not.toBe('')
  expect(JSON.parse(stdout)).toMatchObject({ passed: true, points: 14, pointsMax: 14 })
})

it('[D20] a course that names edition 2 has the lessons of release 1.0.0', async () => {
  const { files, lessons } = releasedJson<{ files: Record<string, string>; lessons: object[] }>('1.0/edition-2.json')
  const loaded = await loadLessons(courseWith(files))
  expect(loaded.flatMap(({ problems }) => problems)).toEqual([])
  expect(loaded.map(({ lesson }) => fixedIn(lesson))).toEqual(lessons)
})
