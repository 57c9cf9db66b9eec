import { expect, it } from 'vitest'
import { planSitting } from '../../../src/course/sitting/plan.ts'
import { redrawSitting } from '../../../src/course/sitting/redraw.ts'
import { computeSittingEdition } from '../../../src/course/sitting/rules.ts'
import { GROWN_QUIZ, quiz, QUIZ, recordOf } from './quiz.ts'

const between = Object.fromEntries(Object.entries(GROWN_QUIZ).filter(([path]) => !path.startsWith('tasks/sorry/')))
const [first, second, today] = await Promise.all([quiz(QUIZ), quiz(between), quiz(GROWN_QUIZ)])

it('[Z16] finds the sittings from before, between and after the additions', () => {
  for (const lesson of [first, second, today])
    for (let seed = 0; seed < 10; seed++) {
      const plan = planSitting(lesson, { seed })
      const isEarlier = computeSittingEdition(plan) !== computeSittingEdition(planSitting(today, { seed }))
      expect(redrawSitting(today, recordOf(plan, {}))).toMatchObject({ plan: { files: plan.files }, isEarlier })
    }
})

it('[Z16] finds nothing once the platform has changed', () => {
  const changed = { ...today, start: { ...today.start, 'shop/new.py': '' } }
  expect(redrawSitting(changed, recordOf(planSitting(first, { seed: 1 }), {}))).toBeNull()
})
