import { PromqlError } from './errors.ts'
import type { Operation, Operator } from './expression.ts'
import type { Value } from './functions/function.ts'
import type { Labels } from './labels.ts'
import type { Sample } from './series.ts'

const ARITHMETIC: Partial<Record<Operator, (left: number, right: number) => number>> = {
  '+': (left, right) => left + right,
  '-': (left, right) => left - right,
  '*': (left, right) => left * right,
  '/': (left, right) => left / right,
  '%': (left, right) => left % right,
  '^': power,
  atan2: Math.atan2,
}
const COMPARISONS: Partial<Record<Operator, (left: number, right: number) => boolean>> = {
  '==': (left, right) => left === right,
  '!=': (left, right) => left !== right,
  '>': (left, right) => left > right,
  '<': (left, right) => left < right,
  '>=': (left, right) => left >= right,
  '<=': (left, right) => left <= right,
}

/** The power of IEEE 754, as in Go: 1 to any power is 1, and so is -1 to an infinite one. */
function power(base: number, exponent: number): number {
  return base === 1 || (base === -1 && Math.abs(exponent) === Infinity) ? 1 : base ** exponent
}

/** Calculates an operation. A comparison returns the left value if it holds; with `bool` it returns 1 or 0. */
function compute({ operator, bool }: Operation, left: number, right: number): number | null {
  const compare = COMPARISONS[operator]
  if (!compare) return ARITHMETIC[operator]!(left, right)
  const holds = compare(left, right)
  return bool ? Number(holds) : holds ? left : null
}

/** Only a filtering comparison leaves the values unchanged, and so keeps the metric's name. */
const keepsName = ({ operator, bool }: Operation): boolean => operator in COMPARISONS && !bool

export function applyOperation(operation: Operation, left: Value, right: Value): number | Sample[] {
  if (typeof left === 'number' && typeof right === 'number') return compute(operation, left, right)!
  if (typeof left === 'number')
    return withNumber(operation, right as Sample[], (value) =>
      compute(operation, left, value) === null ? null : keepsName(operation) ? value : compute(operation, left, value),
    )
  if (typeof right === 'number')
    return withNumber(operation, left as Sample[], (value) => compute(operation, value, right))
  const sides = [left, right] as [Sample[], Sample[]]
  return operation.operator in SETS ? SETS[operation.operator]!(operation, ...sides) : matched(operation, ...sides)
}

function withNumber(operation: Operation, vector: readonly Sample[], of: (value: number) => number | null): Sample[] {
  return vector.flatMap(({ labels, value }) => {
    const result = of(value)
    return result === null ? [] : [{ labels: keepsName(operation) ? labels : labels.unnamed, value: result }]
  })
}

const groupOf = ({ matching: { on, compared } }: Operation, labels: Labels): Labels =>
  on ? labels.only(compared) : labels.without(compared)
const groupsIn = (operation: Operation, vector: readonly Sample[]): Set<string> =>
  new Set(vector.map(({ labels }) => groupOf(operation, labels).key))

const SETS: Partial<Record<Operator, (operation: Operation, left: Sample[], right: Sample[]) => Sample[]>> = {
  and(operation, left, right) {
    const others = groupsIn(operation, right)
    return left.filter(({ labels }) => others.has(groupOf(operation, labels).key))
  },
  unless(operation, left, right) {
    const others = groupsIn(operation, right)
    return left.filter(({ labels }) => !others.has(groupOf(operation, labels).key))
  },
  or(operation, left, right) {
    const own = groupsIn(operation, left)
    return [...left, ...right.filter(({ labels }) => !own.has(groupOf(operation, labels).key))]
  },
}

/**
 * Matches each series of the "many" side with the one on the other side. Source:
 * https://prometheus.io/docs/prometheus/latest/querying/operators/#vector-matching
 */
function matched(operation: Operation, left: readonly Sample[], right: readonly Sample[]): Sample[] {
  if (left.length === 0 || right.length === 0) return []
  const { many } = operation.matching
  const [several, single] = many === 'right' ? [right, left] : [left, right]
  const partners = partnersIn(operation, single)
  const seen = new Set<string>()
  return several.flatMap((sample) => {
    const group = groupOf(operation, sample.labels).key
    const partner = partners.get(group)
    if (!partner) return []
    const [a, b] = many === 'right' ? [partner, sample] : [sample, partner]
    const value = compute(operation, a.value, b.value)
    const labels = resultOf(operation, sample.labels, partner.labels)
    if (many === null && seen.has(group))
      throw new PromqlError(
        'multiple matches for labels: many-to-one matching must be explicit (group_left/group_right)',
        operation.place,
      )
    if (many === null) seen.add(group)
    if (value === null) return []
    if (many !== null && seen.has(labels.key))
      throw new PromqlError('multiple matches for labels: grouping labels must ensure unique matches', operation.place)
    seen.add(labels.key)
    return [{ labels, value }]
  })
}

function partnersIn(operation: Operation, vector: readonly Sample[]): Map<string, Sample> {
  const partners = new Map<string, Sample>()
  for (const sample of vector) {
    const group = groupOf(operation, sample.labels)
    const before = partners.get(group.key)
    if (before) {
      const both = [before, sample]
        .map(({ labels }) => String(labels))
        .sort()
        .join(', ')
      throw new PromqlError(
        `found duplicate series for the match group ${group} on the ${operation.matching.many === 'right' ? 'left' : 'right'} hand-side of the operation: [${both}];many-to-many matching not allowed: matching labels must be unique on one side`,
        operation.place,
      )
    }
    partners.set(group.key, sample)
  }
  return partners
}

function resultOf(operation: Operation, own: Labels, partner: Labels): Labels {
  const { on, names, many, include } = operation.matching
  const labels = keepsName(operation) ? own : own.unnamed
  if (many === null) return on ? labels.only(names) : labels.without(names)
  return include.length === 0 ? labels : labels.with(include.map((name) => [name, partner.get(name)]))
}
