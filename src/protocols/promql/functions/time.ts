import { Labels } from '../labels.ts'
import type { Sample } from '../series.ts'
import type { Invocation, PromqlFunction } from './function.ts'

const ofQuery = (ms: (invocation: Invocation) => number): PromqlFunction => ({
  takes: [],
  gives: 'scalar',
  run: (_, invocation) => ms(invocation) / 1000,
})

export const TIME_FUNCTIONS: Record<string, PromqlFunction> = {
  time: ofQuery(({ time }) => time),
  start: { ...ofQuery(({ query }) => query.start), experimental: true },
  end: { ...ofQuery(({ query }) => query.end), experimental: true },
  step: { ...ofQuery(({ query }) => query.step), experimental: true },
  range: { ...ofQuery(({ query }) => query.end - query.start), experimental: true },
  pi: { takes: [], gives: 'scalar', run: () => Math.PI },
  vector: { takes: ['scalar'], gives: 'vector', run: ([value]) => [{ labels: Labels.NONE, value: value as number }] },
  scalar: {
    takes: ['vector'],
    gives: 'scalar',
    run: ([vector]) => ((vector as Sample[]).length === 1 ? (vector as Sample[])[0]!.value : NaN),
  },
  /** The time at which a value was recorded. For a calculated value, this is the time of the evaluation. */
  timestamp: {
    takes: ['vector'],
    gives: 'vector',
    run: ([vector], { time, call }) =>
      (vector as Sample[]).map((sample) => ({
        labels: sample.labels.unnamed,
        value: (call.of[0]!.type === 'selector' ? sample.time! : time) / 1000,
      })),
  },
}
