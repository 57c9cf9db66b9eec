import { describeSymptom, type Symptom } from '../../course/review/symptoms.ts'
import type { Proof } from './survey.ts'

const OPTIONS = 6
/** Any route can crash, or refuse a request, whatever the runs have shown. */
const ALWAYS = [500, 404]

type StatusSymptom = Extract<Symptom, { kind: 'status' }>
type Shuffle = <T>(name: string, items: readonly T[]) => T[]

/**
 * [DF3] Returns the predictions on offer: what the change does, and others that are made of the routes, statuses,
 * fields and calls of the same runs. Four options about statuses cross two situations with two results, so the right
 * one is not the one that has most in common with the rest.
 */
export function chooseOptions(
  { symptom: truth, symptoms }: Proof,
  possible: readonly Symptom[],
  shuffle: Shuffle,
): string[] {
  const alsoTrue = new Set(symptoms.map(describeSymptom))
  const isFalse = (one: Symptom): boolean => !alsoTrue.has(describeSymptom(one))
  const route = 'route' in truth ? truth.route : ''
  const distinct = [...new Map(possible.map((one) => [describeSymptom(one), one])).values()]
  const isNear = (one: Symptom): number => Number('route' in one && one.route === route)
  const pool = shuffle('pool', distinct).sort((a, b) => isNear(b) - isNear(a))
  const situations = pool.filter((one) => one.kind === 'status').filter(({ from }) => from !== 0)
  const results = shuffle('results', [...new Set([...situations.map(({ from }) => from), ...ALWAYS])])

  const cross = (first: StatusSymptom): Symptom[] => {
    for (const second of situations.filter((one) => one.route !== first.route || one.from !== first.from))
      for (const other of results.filter((status) => status !== first.to)) {
        const rest = [
          { ...first, to: other },
          { ...second, to: first.to },
          { ...second, to: other },
        ]
        if (rest.every((one) => one.from !== one.to && isFalse(one))) return [first, ...rest]
      }
    return [first]
  }
  const wrongStatuses = situations
    .flatMap((one) => results.map((to) => ({ ...one, to })))
    .filter((one) => one.from !== one.to && isFalse(one))
  const corner = truth.kind === 'status' ? truth : wrongStatuses[0]
  // Hardly any mistake changes the headers that every response has.
  const others = pool.filter(
    (one) =>
      one.kind !== 'status' && isFalse(one) && (one.kind !== 'header' || !/^(server|content-type)$/.test(one.name)),
  )
  const kind = (truth.kind === 'status' ? others[0] : truth)?.kind
  const options = [
    truth,
    ...(corner ? cross(corner) : []),
    ...others.filter((one) => one.kind === kind),
    ...others,
    ...wrongStatuses,
  ]
  return [...new Set(options.map(describeSymptom))].slice(0, OPTIONS).sort()
}
