import { expect, it } from 'vitest'
import type { SourceProblem } from '../../../src/contract/lab.ts'
import type { LessonStep } from '../../../src/contract/lesson-steps.ts'
import { codingSteps } from '../../../src/course/diff/coding-steps.ts'
import { withoutSolution } from '../../../src/course/lesson/hide-solutions.ts'
import { loadLesson } from '../../../src/course/lesson/load.ts'
import { withStepDiffs } from '../../../src/course/lesson/step-diffs.ts'

const START = { 'a.py': 'zero\n' }
const step = (id: string, name: string | null): LessonStep => ({ id, title: id, when: [{ on: 'check', name }] })
const STEPS: LessonStep[] = [
  { id: 'look', title: 'look', when: [{ on: 'file', path: 'a.py' }] },
  ...['one', 'two', 'three'].map((id) => step(id, `test_${id}`)),
  step('check', null),
]
const diff = (from: string, to: string): string => `--- a/a.py\n+++ b/a.py\n@@\n-${from}\n+${to}\n`

function read(files: Record<string, string>) {
  const problems: SourceProblem[] = []
  return { steps: withStepDiffs(STEPS, files, START, problems), problems }
}

it('[D40] applies the diffs in the order of the text, and gives the next step the rest of the solution', () => {
  const { steps } = read({ 'steps/two.diff': diff('one', 'two'), 'steps/one.diff': diff('zero', 'one') })
  const found = codingSteps({ start: START, solution: { 'a.py': 'three\n' }, steps })
  expect(found.map(({ id, before, after }) => `${id}: ${before['a.py'] as string}${after['a.py'] as string}`)).toEqual([
    'one: zero\none\n',
    'two: one\ntwo\n',
    'three: two\nthree\n',
    'check: three\nthree\n',
  ])
})

it('[D40] names a diff that belongs to no exercise, and the first that does not fit', () => {
  const { problems } = read({
    'steps/tow.diff': diff('one', 'two'),
    'steps/one.diff': diff('nought', 'one'),
    'steps/three.diff': diff('one', 'three'),
  })
  expect(problems).toMatchObject([
    { file: 'steps/tow.diff', help: expect.stringContaining('Did you mean steps/two.diff?') },
    { file: 'steps/one.diff', line: 3, message: expect.stringContaining('"nought"') },
  ])
})

it('[D40] a site without solutions has no solutions of steps', async () => {
  const loaded = await loadLesson('lessons/06-serverless/02-at-least-once')
  const shown = ({ lesson }: typeof loaded): boolean => JSON.stringify(lesson.steps).includes('batchItemFailures')
  expect([shown(loaded), shown(withoutSolution(loaded))]).toEqual([true, false])
})
