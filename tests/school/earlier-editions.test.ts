import { randomUUID } from 'node:crypto'
import { expect, it } from 'vitest'
import { SITTING_FILE } from '../../src/contract/sitting.ts'
import { planSitting, type SittingLesson } from '../../src/course/sitting/plan.ts'
import { recordOf } from '../course/sitting/quiz.ts'
import { useSchool } from './fixture.ts'
import { smallClass } from './grades.ts'
import { EXAM, examCourse } from './tiny-exam.ts'

const practice = Object.entries(examCourse()).map(([name, text]) => [name, text.replace(', badge: true', '')])
const test = useSchool(
  [],
  { 'grading.yaml': 'lessons:\n  01-words: {editions: [allowed]}\n' },
  Object.fromEntries(practice),
)

it('[GR21] a school takes a sitting’s file from an edition with other terms only if grading.yaml allows it', async () => {
  const { learner, path } = await smallClass(test)
  const graded = test.school.course.lessons.get(EXAM)!
  const current = graded.current!
  const withRules = (id: string, rules: object) => ({ ...current, id, sitting: { ...current.sitting!, ...rules } })
  graded.earlier = [
    withRules('allowed', { pass: 0.1 }),
    withRules('easier', { pass: 0.1 }),
    withRules('longer', { minutes: 99 }),
    { ...current, id: 'released', machinesDiffer: false },
  ]
  const plan = planSitting(graded.lesson as SittingLesson, { seed: 1 })
  const handIn = (edition: string) => {
    const record = recordOf(plan, { versions: { faultline: '1', course: '1', edition } }, EXAM)
    const work = { lesson: EXAM, files: { [SITTING_FILE]: JSON.stringify(record) } }
    return test.json(learner, 'PUT', `${path}/submissions/${randomUUID()}`, work)
  }
  await expect(handIn('easier')).rejects.toThrow(/^422.*earlier edition.*easier.*grading.yaml/)
  await expect(handIn('longer')).rejects.toThrow('earlier edition')
  for (const edition of ['allowed', 'released', current.id]) await handIn(edition)
  expect(await test.json(learner, 'GET', `${path}/standings`)).toMatchObject([{ waiting: 3 }])
})
