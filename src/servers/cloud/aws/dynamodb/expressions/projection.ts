import type { Item, Value } from '../data/value.ts'
import { checkNoOverlap, getChildValue, readPath, type Path } from './path.ts'
import type { Placeholders } from './placeholders.ts'
import { Problems } from './problems.ts'
import type { Tokens } from './tokens.ts'

export function readProjection(tokens: Tokens, placeholders: Placeholders): Path[] {
  const problems = new Problems()
  const paths = tokens.list(() => readPath(tokens, placeholders, problems))
  if (!tokens.atEnd) throw tokens.error()
  checkNoOverlap(paths, problems)
  problems.throwGravest()
  return paths
}

/** The part of an item to which the paths lead, in its own shape. Lists close up. */
export function project(item: Item, paths: readonly Path[]): Item {
  const whole = pick({ type: 'M', value: item }, paths)
  return whole?.type === 'M' ? whole.value : new Map()
}

function pick(value: Value, paths: readonly (string | number)[][]): Value | undefined {
  if (paths.some((path) => path.length === 0)) return value
  const steps = [...new Set(paths.map((path) => path[0]!))]
  const found = steps.flatMap((step): [string | number, Value][] => {
    const child = getChildValue(value, step)
    const picked =
      child &&
      pick(
        child,
        paths.filter((path) => path[0] === step).map((path) => path.slice(1)),
      )
    return picked ? [[step, picked]] : []
  })
  if (found.length === 0) return undefined
  if (value.type === 'M') return { type: 'M', value: new Map(found as [string, Value][]) }
  return { type: 'L', value: (found as [number, Value][]).sort(([a], [b]) => a - b).map(([, picked]) => picked) }
}
