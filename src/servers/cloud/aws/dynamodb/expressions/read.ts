import { encodeUtf8 } from '../../../../payload.ts'
import { readItem } from '../data/value.ts'
import { DynamoError, invalid } from '../error.ts'
import type { Input } from '../calls/input.ts'
import type { Condition } from './condition.ts'
import type { Path } from './path.ts'
import { Placeholders } from './placeholders.ts'
import { readProjection } from './projection.ts'
import { ConditionReader } from './read-condition.ts'
import { UpdateReader } from './read-update.ts'
import { Tokens } from './tokens.ts'
import type { Action } from './update.ts'

export interface Expressions {
  UpdateExpression?: Action[]
  ConditionExpression?: Condition
  KeyConditionExpression?: Condition
  FilterExpression?: Condition
  ProjectionExpression?: Path[]
}
type Parameter = keyof Expressions

const MAX_EXPRESSION_BYTES = 4096

/** The parameters from before there were expressions. A lab does not have them. */
const OLD = [
  'AttributesToGet',
  'AttributeUpdates',
  'ConditionalOperator',
  'Expected',
  'KeyConditions',
  'QueryFilter',
  'ScanFilter',
]

/**
 * Reads the expressions that a call may have, in the order in which DynamoDB does, with what their placeholders stand
 * for.
 */
export function readExpressions(input: Input, parameters: readonly Parameter[]): Expressions {
  checkOld(input, parameters)
  const given = parameters.filter((parameter) => input.has(parameter))
  const placeholders = readPlaceholders(input, parameters, given)
  const expressions: Expressions = {}
  for (const parameter of given) read(expressions, parameter, input.text(parameter)!, placeholders)
  placeholders.checkAllUsed()
  return expressions
}

function checkOld(input: Input, parameters: readonly Parameter[]): void {
  const old = OLD.filter((name) => input.has(name))
  if (old.length === 0) return
  const given = parameters.filter((parameter) => input.has(parameter))
  if (given.length === 0)
    throw invalid(
      `A lab's DynamoDB does not support the legacy parameter ${old[0]}. Use an expression instead: ${parameters.join(', ')}.`,
    )
  throw invalid(
    'Can not use both expression and non-expression parameters in the same request: ' +
      `Non-expression parameters: {${old.join(', ')}} Expression parameters: {${given.join(', ')}}`,
  )
}

function readPlaceholders(input: Input, parameters: readonly Parameter[], given: readonly Parameter[]): Placeholders {
  const names = input.structure('ExpressionAttributeNames')
  const values = input.structure('ExpressionAttributeValues')
  if (names && given.length === 0)
    throw invalid('ExpressionAttributeNames can only be specified when using expressions')
  if (values && given.every((parameter) => parameter === 'ProjectionExpression')) {
    const wanted = parameters.filter((parameter) => parameter !== 'ProjectionExpression')
    throw invalid(
      `ExpressionAttributeValues can only be specified when using expressions: ${wanted.join(' and ')} ${wanted.length > 1 ? 'are' : 'is'} null`,
    )
  }
  checkPlaceholders('ExpressionAttributeNames', names, /^#\w+$/)
  checkPlaceholders('ExpressionAttributeValues', values, /^:\w+$/)
  return new Placeholders(
    new Map(names?.names.map((name) => [name, names.text(name)!])),
    values ? readItem(input.raw('ExpressionAttributeValues')) : new Map(),
  )
}

function checkPlaceholders(parameter: string, given: Input | undefined, form: RegExp): void {
  if (!given) return
  if (given.names.length === 0) throw invalid(`${parameter} must not be empty`)
  const wrong = given.names.find((name) => !form.test(name))
  if (wrong !== undefined) throw invalid(`${parameter} contains invalid key: Syntax error; key: "${wrong}"`)
}

function read(expressions: Expressions, parameter: Parameter, text: string, placeholders: Placeholders): void {
  try {
    if (text === '') throw invalid('The expression can not be empty;')
    const size = encodeUtf8(text).length
    if (size > MAX_EXPRESSION_BYTES)
      throw invalid(`Expression size has exceeded the maximum allowed size; expression size: ${size}`)
    const tokens = new Tokens(text)
    if (parameter === 'UpdateExpression') expressions[parameter] = new UpdateReader(tokens, placeholders).read()
    else if (parameter === 'ProjectionExpression') expressions[parameter] = readProjection(tokens, placeholders)
    else expressions[parameter] = new ConditionReader(tokens, placeholders).read()
  } catch (error) {
    throw error instanceof DynamoError ? invalid(`Invalid ${parameter}: ${error.message}`) : error
  }
}
