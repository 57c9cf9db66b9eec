import { expect, it } from 'vitest'
import type { VariantReport } from '../../src/authoring/variant-report.ts'
import type { CheckResult } from '../../src/contract/grade.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { faultline } from '../cli/faultline.ts'

/** Each further sandbox repeats the first one's warm-up, and the other cores have jobs of their own. */
const ONE_SANDBOX = ['--jobs=1', '--sandbox-memory=3000']

export const LONG = { timeout: 1_400_000 }

export type Variant = Omit<VariantReport, 'results'> & {
  checks: Pick<CheckResult, 'id' | 'seed' | 'outcome' | 'message' | 'hint' | 'hash'>[]
}

/** Expects that `faultline check` finds nothing wrong with a lesson, and that its solutions earn full points. */
export async function check(id: string, ...options: string[]): Promise<Variant[]> {
  const { code, stdout, stderr } = await faultline(ROOT, 'check', `lessons/${id}`, '--json', ...ONE_SANDBOX, ...options)
  expect(stderr).toBe('')
  const { lessons } = JSON.parse(stdout) as { lessons: { problems: string[]; variants: Variant[] }[] }
  expect(lessons).toHaveLength(1)
  const { problems, variants } = lessons[0]!
  expect([...problems, ...variants.flatMap(({ name, problems }) => problems.map((one) => `${name}: ${one}`))]).toEqual(
    [],
  )
  for (const { kind, name, points, pointsMax } of variants)
    if (kind === 'solution') expect(points, name).toBe(pointsMax)
  expect([code, variants.length > 0]).toEqual([0, true])
  return variants
}

export function testLesson(id: string, ...options: string[]): void {
  it(
    `${id} is as it says: starter, solution and each mutant, ${options.join(' ') || 'on every seed'}`,
    LONG,
    async () => {
      await check(id, ...options)
    },
  )
}
