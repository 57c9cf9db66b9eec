import type { Expression } from '../expression.ts'
import { Labels, NAME } from '../labels.ts'
import type { Matrix, Sample } from '../series.ts'
import type { PromqlFunction } from './function.ts'

/** The labels that a missing series would have: those that a selector names exactly once, and with `=`. */
function expectedOf(argument: Expression): Labels {
  const matchers =
    argument.type === 'selector' ? argument.matchers : argument.type === 'range' ? argument.selector.matchers : []
  return Labels.of(
    matchers
      .filter(
        ({ name, operator }, _, all) =>
          name !== NAME && operator === '=' && all.filter((one) => one.name === name).length === 1,
      )
      .map(({ name, value }) => [name, value]),
  )
}

const absent = (isThere: boolean, argument: Expression): Sample[] =>
  isThere ? [] : [{ labels: expectedOf(argument), value: 1 }]

export const ABSENT_FUNCTIONS: Record<string, PromqlFunction> = {
  absent: {
    takes: ['vector'],
    gives: 'vector',
    run: ([vector], { call }) => absent((vector as Sample[]).length > 0, call.of[0]!),
  },
  absent_over_time: {
    takes: ['matrix'],
    gives: 'vector',
    run: ([matrix], { call }) =>
      absent(
        (matrix as Matrix).series.some(({ points }) => points.length > 0),
        call.of[0]!,
      ),
  },
}
