import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { ROOT } from '../../src/node/system/paths.ts'
import { faultline } from '../cli/faultline.ts'

/** Each further sandbox repeats the first one's warm-up, and the other cores have jobs of their own. */
export const ONE_SANDBOX = ['--jobs=1', '--sandbox-memory=3000']

/** Expects that `faultline check` finds nothing wrong with a lesson. */
export function testLesson(lesson: string, ...options: string[]): void {
  it(
    `${lesson} is as it says: starter, solution and each mutant, ${options.length > 0 ? options.join(' ') : 'on every seed'}`,
    { timeout: 1_400_000 },
    async () => {
      const { code, stdout, stderr } = await faultline(ROOT, 'check', lesson, ...ONE_SANDBOX, ...options)
      expect(stderr).toBe('')
      expect(stdout.split('\n').filter((line) => line.includes('\u2717'))).toEqual([])
      expect(code, stdout).toBe(0)
    },
  )
}

/** These take long, so they have a suite of their own. */
export const EXAMS = ['lessons/08-capstone/03-practice-exam', 'lessons/08-capstone/04-exam']

/** Checks each lesson of a part, on every seed. */
export function partIsAsItSays(part: string): void {
  const lessons = fs
    .readdirSync(path.join(ROOT, 'lessons', part), { withFileTypes: true })
    .filter((one) => one.isDirectory())
    .map((one) => one.name)
  for (const lesson of lessons.map((name) => `lessons/${part}/${name}`)) if (!EXAMS.includes(lesson)) testLesson(lesson)
}
