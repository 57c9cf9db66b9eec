import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { expect, it, vi } from 'vitest'
import { loadLesson } from '../../../src/course/lesson/load.ts'
import { archivePublished } from '../../../src/grading/editions/publish.ts'
import { course, lesson } from '../../cli/course.ts'
import { certify, useSchool } from './run.ts'
import { row } from './school.ts'

vi.setConfig({ testTimeout: 60_000 })

const ADDED = '2026-12-27'
const school = useSchool()

function addLesson(): void {
  const text = lesson()['lesson.md']!.replace('Hello', 'Goodbye').replace('---\n', `---\nadded: ${ADDED}\n`)
  for (const [name, file] of Object.entries(course(lesson(), lesson({ 'lesson.md': text })))) {
    mkdirSync(path.dirname(school.at(name)), { recursive: true })
    writeFileSync(school.at(name), file)
  }
}

it('[A18] a class that was graded before its part grew gets the badges that it had earned', async () => {
  school.graded([row('Learner Five')])
  addLesson()
  const { said } = await certify()
  expect(said).toMatch(/Learner Five: .* \(new\)/)
  expect(said).toContain(
    'The course has gained 1 lesson since this class was graded, so no badge requires it: "Goodbye".',
  )
})

it('[A18] after a regrade, the holder of a badge keeps it, and others need the new lesson', async () => {
  school.graded([row('Learner Five')])
  await certify()
  const before = school.read(school.badge('learner-five'))
  addLesson()
  school.graded([row('Learner Five'), row('Learner Six')], { edition: ADDED })
  const { said } = await certify()
  expect(said).toMatch(/Learner Five: .* \(issued before\)/)
  expect(said).toMatch(/One lesson short of a badge:\n {2}Learner Six, .*"Goodbye" \(not submitted\)\n$/)
  expect(school.read(school.badge('learner-five'))).toBe(before)
})

it('[D14] a badge quotes the edition that graded the class, and none is signed if that is lost', async () => {
  const [id, folder] = ['01-part/01-hello', school.at('lessons/01-part/01-hello')]
  school.graded([row('Learner Five')], { lessonEditions: { [id]: (await loadLesson(folder)).lesson.edition! } })
  await archivePublished(school.dir)
  const files = lesson()
  writeFileSync(path.join(folder, 'lesson.md'), files['lesson.md']!.replace('Answer a request', 'Answer it twice'))
  writeFileSync(path.join(folder, 'checks/test_twice.py'), 'def test_twice(lab): pass\n')
  await certify()
  const claims = Buffer.from(school.read(school.badge('learner-five')).split('.')[1]!, 'base64url').toString()
  expect([claims.includes('Answer a request'), claims.includes('Answer it twice')]).toEqual([true, false])

  rmSync(path.join(folder, 'editions.jsonl'))
  expect(await certify()).toMatchObject({ code: 2, said: expect.stringContaining('has changed since this class') })
})
