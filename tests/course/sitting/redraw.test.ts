import { expect, it } from 'vitest'
import { planFor } from '../../../src/school/exams/draw-exam.ts'
import { planOf } from '../../../src/course/sitting/plan.ts'
import { redraw } from '../../../src/course/sitting/redraw.ts'
import { editionOf } from '../../../src/course/sitting/rules.ts'
import { GROWN_QUIZ, quiz, QUIZ, recordOf } from './quiz.ts'

const between = Object.fromEntries(Object.entries(GROWN_QUIZ).filter(([path]) => !path.startsWith('tasks/sorry/')))
const [first, second, today] = await Promise.all([quiz(QUIZ), quiz(between), quiz(GROWN_QUIZ)])

it('[Z16] finds the sittings from before, between and after the additions', () => {
  for (const lesson of [first, second, today])
    for (let seed = 0; seed < 10; seed++) {
      const plan = planOf(lesson, { seed })
      const isEarlier = editionOf(plan) !== editionOf(planOf(today, { seed }))
      expect(redraw(today, recordOf(plan, {}))).toMatchObject({ plan: { files: plan.files }, isEarlier })
    }
})

it('[Z16] finds nothing once the platform has changed', () => {
  const changed = { ...today, start: { ...today.start, 'shop/new.py': '' } }
  expect(redraw(changed, recordOf(planOf(first, { seed: 1 }), {}))).toBeNull()
})

it('[Z16] [SC35] a school goes on with a sitting that it dealt before the additions', () => {
  const lesson = { ...today, sitting: { ...today.sitting, badge: true } }
  const school = { course: { lessons: new Map([[lesson.id, { lesson, editions: { current: 'today' } }]]) } }
  for (let seed = 0; seed < 10; seed++) {
    const plan = planOf(first, { seed })
    const dealt = { lesson: lesson.id, seed, edition: editionOf(plan), versions: { edition: 'first' } }
    const again = (time_limit: number) => planFor(school as never, { ...dealt, time_limit } as never)
    expect(again(plan.limit)).toMatchObject({ files: plan.files, script: plan.script })
    expect(again(plan.limit + 1)).toBeNull()
  }
})
