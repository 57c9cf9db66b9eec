import { expect, it } from 'vitest'
import { noteDefence, notePractised } from '../../../src/page/practice/defence/stores/defence-results.ts'
import type { LessonProgress } from '../../../src/page/shared/stores/ports.ts'
import { readProgress, writeProgress } from '../../../src/page/device/backup/stores/progress-file.ts'
import { createProgress } from '../../../src/page/shared/stores/progress/progress.ts'

const PASS = { lessonId: 'a/b', passed: ['a'], total: 1, points: 5, pointsMax: 5 }

async function device(at: number, practised: string[]) {
  const progress = createProgress({ load: async () => [], update: async () => {} }, () => 0)
  await progress.getState().merge([PASS])
  await noteDefence(progress, 'a/b', { at, score: at, challenges: 5 })
  await notePractised(progress, 'a/b', practised)
  const results = (): LessonProgress[] => Object.values(progress.getState().byLesson)
  return { results, merge: progress.getState().merge }
}

it('[A20] two devices end with the same defences and practised challenges, each once', async () => {
  const [one, other] = [await device(4, ['z', 'x']), await device(2, ['y', 'x'])]
  await one.merge(readProgress(writeProgress({ lessons: other.results() }, 0)).lessons)
  await other.merge(one.results())
  const defences = [2, 4].map((at) => ({ at, score: at, challenges: 5 }))
  expect(one.results()).toEqual([{ ...PASS, defences, practised: ['x', 'y', 'z'] }])
  expect(other.results()).toEqual(one.results())
})
