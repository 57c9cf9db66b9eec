import { expect, it } from 'vitest'
import { withExtraTime } from '../../../src/course/sitting/extra-time.ts'
import { MINUTE, planSitting } from '../../../src/course/sitting/plan.ts'
import { withScript } from '../../../src/course/sitting/rules.ts'
import { CLUSTER_QUIZ, quiz } from './quiz.ts'

const lesson = await quiz(CLUSTER_QUIZ)
const plan = Array.from({ length: 10 }, (_, seed) => planSitting(lesson, { seed })).find(({ tasks }) =>
  tasks.some(({ releases }) => releases),
)!

it('[SC37] [Z18] the lab runs as in a longer exam, with releases to the very end', () => {
  const [extended, longer] = [withExtraTime(plan, 7), planSitting({ ...lesson, minutes: lesson.minutes + 7 }, plan)]
  expect(extended.script.length).toBeGreaterThan(plan.script.length)
  expect([extended.limit, extended.files, withScript([], extended)]).toEqual([
    longer.limit,
    longer.files,
    withScript([], longer),
  ])
})

it('[SC37] each repair is due later in proportion, to the next whole minute', () => {
  for (let minutes = 0; minutes <= 30; minutes++) {
    const { limit, tasks } = withExtraTime(plan, minutes)
    for (const [i, { mailed, minutes: allowed }] of plan.tasks.entries()) {
      const stretched = (mailed + allowed * MINUTE) * (limit / plan.limit)
      const spare = Math.round((tasks[i]!.mailed + tasks[i]!.minutes * MINUTE - stretched) / 1e6)
      expect([minutes, spare >= 0 && spare < 60_000]).toEqual([minutes, true])
    }
  }
})
