import type { LessonStep } from './lesson-steps.ts'

/** The names of the test functions in checks/, in order. */
export function namesOfChecks(checks: Record<string, string>): string[] {
  return Object.values(checks).flatMap((text) =>
    [...text.matchAll(/^(?:async\s+)?def\s+(test_\w+)/gm)].map((m) => m[1]!),
  )
}

/** The name of the test function in a check's id, such as checks/test_a.py::test_b[2]. */
export const nameOfCheck = (id: string): string => (id.split('::').at(-1) ?? '').replace(/\[.*$/s, '')

/** The checks that a step names. */
export const listStepChecks = ({ when }: LessonStep): string[] =>
  when.flatMap((condition) => (condition.on === 'check' && condition.name !== null ? condition.name : []))
