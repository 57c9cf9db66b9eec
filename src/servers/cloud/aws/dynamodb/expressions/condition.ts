import { beginsWith, contains, equal, compareValues } from '../data/compare.ts'
import type { Item, Value } from '../data/value.ts'
import { valueAt, type Path } from './path.ts'

export type Comparator = '=' | '<>' | '<' | '<=' | '>' | '>='
export type FunctionName =
  | 'attribute_exists'
  | 'attribute_not_exists'
  | 'attribute_type'
  | 'begins_with'
  | 'contains'
  | 'size'

/** What stands for a value in a condition. `size` is the only function that does. */
export type Operand = { kind: 'path'; path: Path } | { kind: 'value'; value: Value } | { kind: 'size'; of: Operand }

export type Condition =
  | { kind: 'and'; all: Condition[] }
  | { kind: 'or'; all: Condition[] }
  | { kind: 'not'; condition: Condition }
  | { kind: 'compare'; comparator: Comparator; operands: [Operand, Operand] }
  | { kind: 'between'; operands: [Operand, Operand, Operand] }
  | { kind: 'in'; operands: Operand[] }
  | { kind: 'function'; name: Exclude<FunctionName, 'size'>; operands: Operand[] }

/** Whether a condition is true of an item, or of none. */
export function evaluateCondition(condition: Condition, item: Item | undefined): boolean {
  switch (condition.kind) {
    case 'and':
      return condition.all.every((one) => evaluateCondition(one, item))
    case 'or':
      return condition.all.some((one) => evaluateCondition(one, item))
    case 'not':
      return !evaluateCondition(condition.condition, item)
    case 'function':
      if (condition.name === 'attribute_exists') return resolve(condition.operands[0]!, item) !== undefined
      if (condition.name === 'attribute_not_exists') return resolve(condition.operands[0]!, item) === undefined
  }
  const [first, second, third] = condition.operands.map((operand) => resolve(operand, item))
  if (condition.kind === 'compare') return compares(condition.comparator, first, second)
  if (!first) return false
  if (condition.kind === 'in')
    return condition.operands.slice(1).some((operand) => compares('=', first, resolve(operand, item)))
  if (!second) return false
  if (condition.kind === 'between') return compares('>=', first, second) && compares('<=', first, third)
  if (condition.name === 'attribute_type') return first.type === second.value
  return condition.name === 'contains' ? contains(first, second) : beginsWith(first, second)
}

function compares(comparator: Comparator, a: Value | undefined, b: Value | undefined): boolean {
  if (comparator === '<>') return !(a && b && equal(a, b))
  if (!a || !b) return false
  if (comparator === '=') return equal(a, b)
  const difference = compareValues(a, b)
  if (difference === null) return false
  switch (comparator) {
    case '<':
      return difference < 0
    case '<=':
      return difference <= 0
    case '>':
      return difference > 0
    case '>=':
      return difference >= 0
  }
}

function resolve(operand: Operand, item: Item | undefined): Value | undefined {
  if (operand.kind === 'path') return valueAt(item, operand.path)
  if (operand.kind === 'value') return operand.value
  const value = resolve(operand.of, item)
  const size = value && sizeOf(value)
  return size === undefined ? undefined : { type: 'N', value: String(size) }
}

function sizeOf(value: Value): number | undefined {
  switch (value.type) {
    case 'S':
      return [...value.value].length
    case 'B':
      return atob(value.value).length
    case 'M':
      return value.value.size
    case 'N':
    case 'BOOL':
    case 'NULL':
      return undefined
    default:
      return value.value.length
  }
}

/** The attributes that a condition looks at, each with the whole path. */
export function listConditionPaths(condition: Condition): Path[] {
  if (condition.kind === 'and' || condition.kind === 'or') return condition.all.flatMap(listConditionPaths)
  return condition.kind === 'not' ? listConditionPaths(condition.condition) : condition.operands.flatMap(pathsIn)
}

const pathsIn = (operand: Operand): Path[] =>
  operand.kind === 'path' ? [operand.path] : operand.kind === 'size' ? pathsIn(operand.of) : []
