import { isScalar, type Scalar } from '../data/compare.ts'
import { AFTER, END, encodePartitionKey, encodeKeyPart, type Keys } from '../data/key.ts'
import { listKeyNames } from '../data/table.ts'
import { invalid } from '../error.ts'
import type { Comparator, Condition, Operand } from './condition.ts'

type Operator = Exclude<Comparator, '<>'> | 'between' | 'begins_with'
interface KeyPart {
  name: string
  operator: Operator
  values: Operand[]
}

/** The keys from `start` up to, but not including, `end`. */
export interface Range {
  start: string
  end: string
}

const TURNED: Readonly<Record<Comparator, Comparator>> = {
  '=': '=',
  '<>': '<>',
  '<': '>',
  '<=': '>=',
  '>': '<',
  '>=': '<=',
}

/** The parts of a key condition. Throws for all that a key condition cannot say, whatever the table. */
export function readKeyParts(condition: Condition): KeyPart[] {
  const parts = partsOf(condition)
  if (new Set(parts.map(({ name }) => name)).size < parts.length)
    throw unusable('KeyConditionExpressions must only contain one condition per key')
  return parts
}

const unusable = (why: string): Error => invalid(`Invalid KeyConditionExpression: ${why}`)

function partsOf(condition: Condition): KeyPart[] {
  if (condition.kind === 'and') return condition.all.flatMap(partsOf)
  if (condition.kind === 'or' || condition.kind === 'not' || condition.kind === 'in') {
    throw invalid(`Invalid operator used in KeyConditionExpression: ${condition.kind.toUpperCase()}`)
  }
  if (condition.kind === 'function' && condition.name !== 'begins_with')
    throw invalid(`Invalid operator used in KeyConditionExpression: ${condition.name}`)
  if (condition.kind === 'compare' && condition.comparator === '<>')
    throw invalid('Invalid operator used in KeyConditionExpression: <>')
  const { operands } = condition
  if (operands.some(({ kind }) => kind === 'size'))
    throw unusable('KeyConditionExpressions cannot contain nested operations')
  const at = operands.findIndex(({ kind }) => kind === 'path')
  const path = operands[at]
  if (path?.kind !== 'path') throw invalid('Invalid condition in KeyConditionExpression: No key attribute specified')
  if (operands.filter(({ kind }) => kind === 'path').length > 1)
    throw invalid('Invalid condition in KeyConditionExpression: Multiple attribute names used in one condition')
  if (path.path.length > 1) throw unusable('KeyConditionExpressions cannot have conditions on nested attributes')
  const operator =
    condition.kind === 'compare'
      ? at === 0
        ? condition.comparator
        : TURNED[condition.comparator]
      : condition.kind === 'between'
        ? 'between'
        : 'begins_with'
  if (at > 0 && condition.kind !== 'compare') {
    throw invalid(
      `Invalid condition in KeyConditionExpression: ${operator === 'between' ? 'BETWEEN' : operator} operator must have the key attribute as its first operand`,
    )
  }
  return [
    { name: path.path[0], operator: operator as Operator, values: operands.filter((operand) => operand !== path) },
  ]
}

/** Where the items of a key condition are, in a table or an index with these keys. */
export function computeKeyRange(parts: readonly KeyPart[], keys: Keys): Range {
  const names = listKeyNames(keys)
  if (parts.length > names.length)
    throw invalid(
      `The number of query conditions (${parts.length}) exceeds the number of key attributes defined in the schema (${names.length})`,
    )
  const [hash, range] = keys.map((key) => key && parts.find(({ name }) => name === key.name))
  if (!hash) throw invalid(`Query condition missed key schema element: ${names[0]}`)
  if (parts.length > 1 && !range) throw invalid(`Query condition missed key schema element: ${names[1]}`)
  const [partition] = valuesOf(hash, keys[0].type)
  if (hash.operator !== '=') throw invalid('Query key condition not supported')
  const start = encodePartitionKey(partition!)
  return range ? within(start, range.operator, valuesOf(range, keys[1]!.type)) : { start, end: start + AFTER }
}

function valuesOf({ values }: KeyPart, type: Scalar['type']): Scalar[] {
  return values.map((operand) => {
    if (operand.kind === 'value' && isScalar(operand.value) && operand.value.type === type) return operand.value
    throw invalid('One or more parameter values were invalid: Condition parameter type does not match schema type')
  })
}

function within(partition: string, operator: Operator, [first, second]: Scalar[]): Range {
  const at = partition + encodeKeyPart(first!)
  switch (operator) {
    case '=':
      return { start: at + END, end: at + END + AFTER }
    case '<':
      return { start: partition, end: at + END }
    case '<=':
      return { start: partition, end: at + END + AFTER }
    case '>':
      return { start: at + END + AFTER, end: partition + AFTER }
    case '>=':
      return { start: at + END, end: partition + AFTER }
    case 'between':
      return { start: at + END, end: partition + encodeKeyPart(second!) + END + AFTER }
    case 'begins_with':
      return { start: at, end: at + AFTER }
  }
}
