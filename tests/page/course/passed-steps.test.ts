import { describe, expect, it } from 'vitest'
import type { LessonStep } from '../../../src/contract/lesson-steps.ts'
import { countPassedChecks, findCurrentStep } from '../../../src/page/course/stores/passed-steps.ts'

const step = (id: string, ...checks: string[]): LessonStep => ({
  id,
  title: id,
  when: [{ on: 'file', path: 'main.py' }, ...checks.map((name) => ({ on: 'check', name }) as const)],
})
const steps = [step('run'), step('break'), step('fix', 'test_a', 'test_b'), step('look'), step('more', 'test_c')]

describe('[U85] the current step', () => {
  it.each([
    [[], 'run'],
    [['run'], 'break'],
    [['break'], 'fix'],
    [['run', 'look'], 'break'],
    [['run', 'break', 'look'], 'fix'],
    [['fix', 'look'], 'more'],
    [['run', 'fix', 'more'], 'break'],
    [['run', 'break', 'fix', 'look', 'more'], undefined],
  ])('after %j is %s', (done, current) => expect(findCurrentStep(steps, done)?.id).toBe(current))
})

describe('[U86] the count of passed checks', () => {
  const count = (passed: string[], done: string[]) =>
    countPassedChecks({ steps }, { lessonId: 'a/b', passed, total: 4, points: 0, pointsMax: 4, steps: done })

  it('includes those of a step that is done', () => expect(count([], ['run', 'fix'])).toBe(2))

  it('counts a check once if the best result has it too', () =>
    expect(count(['checks/test_x.py::test_a[1]', 'checks/test_x.py::test_a[2]'], ['fix'])).toBe(3))
})
