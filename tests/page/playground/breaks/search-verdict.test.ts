import { expect, it } from 'vitest'
import type { ProjectFailure } from '../../../../src/page/playground/breaks/stores/state.ts'
import { meaningOf, verdictOf } from '../../../../src/page/playground/breaks/verdict.ts'

const failure = (rule: string) => ({ finding: { rule, drawn: [{}], trial: { rest: 0 } } }) as unknown as ProjectFailure

it.each([
  [['unhandled'], 'Found no bug, but 1 response with status 500 could be handled better.', 'degraded'],
  [
    ['twice', 'unhandled'],
    'Found 1 way to break it, and 1 response with status 500 could be handled better.',
    'failed',
  ],
  [['twice', 'unanswered'], 'Found 2 ways to break it.', 'failed'],
  [[], 'Nothing broke in 50 runs.', 'healthy'],
])('[PG26] a search that finds %j says “%s”', (rules, words, meaning) => {
  const search = { status: 'done' as const, found: rules.map(failure), runs: 50, plan: null }
  expect([verdictOf(search), meaningOf(search)]).toEqual([words, meaning])
})
