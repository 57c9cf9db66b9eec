import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { Value } from '../../../../../src/servers/cloud/aws/dynamodb/data/value.ts'
import { readItem } from '../../../../../src/servers/cloud/aws/dynamodb/data/value.ts'
import { DynamoError } from '../../../../../src/servers/cloud/aws/dynamodb/error.ts'
import { evaluateCondition } from '../../../../../src/servers/cloud/aws/dynamodb/expressions/condition.ts'
import { Placeholders } from '../../../../../src/servers/cloud/aws/dynamodb/expressions/placeholders.ts'
import { ConditionReader } from '../../../../../src/servers/cloud/aws/dynamodb/expressions/read-condition.ts'
import { UpdateReader } from '../../../../../src/servers/cloud/aws/dynamodb/expressions/read-update.ts'
import { Tokens } from '../../../../../src/servers/cloud/aws/dynamodb/expressions/tokens.ts'
import { database, N, S } from './database.ts'

const ITEM = {
  id: S('ann'),
  age: N('36.5'),
  ok: { BOOL: true },
  tags: { SS: ['a', 'b'] },
  nums: { NS: ['1', '2'] },
  bits: { B: 'AP9oaQ==' },
  address: { M: { city: S('Paris'), zip: N(75001) } },
  path: { L: [S('x'), N(2)] },
}

function people() {
  const db = database()
  db.createTable('people', { id: 'S' })
  db.call('PutItem', { TableName: 'people', Item: ITEM })
  return db
}

describe('conditions', () => {
  const ask = (FilterExpression: string, values: Record<string, object> = {}) => {
    const result = people().refusal('Scan', {
      TableName: 'people',
      FilterExpression,
      Select: 'COUNT',
      ...(Object.keys(values).length > 0 ? { ExpressionAttributeValues: values } : {}),
    })
    return result.type === 'none' ? JSON.parse(result.message).Count === 1 : result.message
  }

  it.each<[string, Record<string, object>, boolean]>([
    ['age = :a', { ':a': N('36.50') }, true],
    ['age > :a AND age < :b', { ':a': N(36), ':b': N(37) }, true],
    ['age BETWEEN :a AND :b AND ok = :c', { ':a': N(36), ':b': N(37), ':c': { BOOL: false } }, false],
    ['age = :a OR age = :a AND ok = :b', { ':a': N('36.5'), ':b': { BOOL: false } }, true],
    ['NOT ok = :b AND age = :a', { ':a': N(1), ':b': { BOOL: false } }, false],
    ['(age = :a OR ok = :b) AND ok = :c', { ':a': N('36.5'), ':b': { BOOL: false }, ':c': { BOOL: false } }, false],
    ['NOT contains(tags, :a)', { ':a': S('c') }, true],
    ['contains(nums, :a)', { ':a': N('1.0') }, true],
    ['contains(bits, :a)', { ':a': { B: 'aGk=' } }, true],
    ['contains(address.city, :a) AND begins_with(address.city, :b)', { ':a': S('ari'), ':b': S('Pa') }, true],
    ['size(address) = :a AND size(tags) = :a', { ':a': N(2) }, true],
    ['attribute_type(address, :a)', { ':a': S('M') }, true],
    ['attribute_exists(address.city) and not attribute_exists(address.street)', {}, true],
    ['missed <> :a', { ':a': N(1) }, true],
    ['missed = :a', { ':a': N(1) }, false],
    ['tags = :a', { ':a': { SS: ['b', 'a'] } }, true],
    ['age IN (:a, :b)', { ':a': N(1), ':b': N('36.5') }, true],
    ['age < :a', { ':a': S('a') }, false],
  ])('[Q4] %s', (expression, values, expected) => {
    expect(ask(expression, values)).toBe(expected)
  })

  // The wording as measured in AWS by https://github.com/nubo-db/dynamodb-conformance and
  // https://github.com/architect/dynalite
  it.each<[string, string, Record<string, object>?]>([
    ['', 'The expression can not be empty;'],
    ['   ', 'Syntax error; token: "<EOF>", near: "   "'],
    ['age = = :a', 'Syntax error; token: "=", near: "= = :a"', { ':a': N(1) }],
    ['age = :a AND', 'Syntax error; token: "<EOF>", near: "AND"', { ':a': N(1) }],
    ['  = age', 'Syntax error; token: "=", near: "  = age"'],
    ['attribute_exists(_x)', 'Syntax error; token: "_", near: "(_x"'],
    ['age', 'Syntax error; token: "<EOF>", near: "age"'],
    ['age = :b', 'An expression attribute value used in expression is not defined; attribute value: :b'],
    [
      '#a = :a',
      'An expression attribute name used in the document path is not defined; attribute name: #a',
      { ':a': N(1) },
    ],
    ['name = :a', 'Attribute name is a reserved keyword; reserved keyword: name', { ':a': N(1) }],
    ['lower(age) = :a', 'Invalid function name; function: lower', { ':a': N(1) }],
    ['((age = :a))', 'The expression has redundant parentheses;', { ':a': N(1) }],
    ['size(tags)', 'The function is not allowed to be used this way in an expression; function: size'],
    [
      'begins_with(age, :a)',
      'Incorrect operand type for operator or function; operator or function: begins_with, operand type: N',
      { ':a': N(1) },
    ],
    [
      'contains(tags, tags)',
      'The first operand must be distinct from the remaining operands for this operator or function; operator: contains, first operand: [tags]',
    ],
    [
      'age BETWEEN :a AND :b',
      'The BETWEEN operator requires upper bound to be greater than or equal to lower bound; lower bound operand: AttributeValue: {N:2}, upper bound operand: AttributeValue: {N:1}',
      { ':a': N(2), ':b': N(1) },
    ],
    [
      Array.from({ length: 151 }, () => 'age = :a').join(' OR '),
      'The expression contains too many operators; operator count: 301',
      { ':a': N(1) },
    ],
  ])('[Q4] refuses "%.30s"', (expression, message, values) => {
    expect(ask(expression, values)).toBe(`Invalid FilterExpression: ${message}`)
  })

  it('[Q4] wants each placeholder to be used', () => {
    expect(ask('age = :a', { ':a': N(1), ':b': N(2) })).toBe(
      'Value provided in ExpressionAttributeValues unused in expressions: keys: {:b}',
    )
  })
})

describe('updates', () => {
  const update = (UpdateExpression: string, values?: object, more: object = {}) =>
    people().refusal('UpdateItem', {
      TableName: 'people',
      Key: { id: S('ann') },
      UpdateExpression,
      ReturnValues: 'UPDATED_NEW',
      ...(values ? { ExpressionAttributeValues: values } : {}),
      ...more,
    })
  const after = (expression: string, values?: object, more?: object) =>
    JSON.parse(update(expression, values, more).message).Attributes

  it.each<[string, object | undefined, object | undefined]>([
    ['SET age = age + :a', { ':a': N('0.1') }, { age: N('36.6') }],
    ['SET age = :a - age', { ':a': N(0) }, { age: N('-36.5') }],
    ['SET visits = if_not_exists(visits, :z) + :a', { ':z': N(0), ':a': N(1) }, { visits: N(1) }],
    ['SET age = ok, ok = age', undefined, { age: { BOOL: true }, ok: N('36.5') }],
    [
      'ADD age :a, tags :t, fresh :a',
      { ':a': N(1), ':t': { SS: ['c', 'a'] } },
      { age: N('37.5'), tags: { SS: ['a', 'b', 'c'] }, fresh: N(1) },
    ],
    ['DELETE tags :t', { ':t': { SS: ['a', 'z'] } }, { tags: { SS: ['b'] } }],
    ['DELETE tags :t', { ':t': { SS: ['a', 'b'] } }, undefined],
    ['SET address.street = :a REMOVE address.zip', { ':a': S('Rue') }, { address: { M: { street: S('Rue') } } }],
  ])('[Q4] %s', (expression, values, expected) => {
    expect(after(expression, values)).toEqual(expected)
  })

  it('[Q4] counts the indexes of a list as they were before the update', () => {
    const lists = { ExpressionAttributeNames: { '#l': 'path' }, ReturnValues: 'ALL_NEW' }
    expect(after('REMOVE #l[0] SET #l[9] = :a, #l[5] = :b', { ':a': S('nine'), ':b': S('five') }, lists).path).toEqual({
      L: [N(2), S('five'), S('nine')],
    })
    expect(after('SET #l[2147483647] = :a', { ':a': S('far') }, lists).path).toEqual({ L: [S('x'), N(2), S('far')] })
  })

  const ENVELOPE = '1 validation error detected: Invalid UpdateExpression: '
  it.each<[string, string, object?]>([
    ['INVALID SYNTAX HERE', `${ENVELOPE}Syntax error; token: "INVALID", near: "INVALID SYNTAX"`],
    ['SET a = :a,', `${ENVELOPE}Syntax error; token: "<EOF>", near: ","`, { ':a': N(1) }],
    ['SET a = :a + :a + :a', `${ENVELOPE}Syntax error; token: "+", near: ":a + :a"`, { ':a': N(1) }],
    [
      'SET a = :a SET b = :a',
      `${ENVELOPE}The "SET" section can only be used once in an update expression;`,
      { ':a': N(1) },
    ],
    [
      'SET a.b = :a, a = :a',
      `${ENVELOPE}Two document paths overlap with each other; must remove or rewrite one of these paths; path one: [a, b], path two: [a]`,
      { ':a': N(1) },
    ],
    [
      'ADD a :a',
      `${ENVELOPE}Incorrect operand type for operator or function; operator: ADD, operand type: STRING, typeSet: ALLOWED_FOR_ADD_OPERAND`,
      { ':a': S('x') },
    ],
    [
      'SET id = :a',
      'One or more parameter values were invalid: Cannot update attribute id. This attribute is part of the key',
      { ':a': N(1) },
    ],
    [
      'SET missed.deep = :a',
      'The document path provided in the update expression is invalid for update',
      { ':a': N(1) },
    ],
    ['SET a = missed', 'The provided expression refers to an attribute that does not exist in the item'],
    ['SET a = ok + :a', 'An operand in the update expression has an incorrect data type', { ':a': N(1) }],
  ])('[Q4] refuses "%s"', (expression, message, values) => {
    expect(update(expression, values)).toMatchObject({ type: 'ValidationException', message })
  })
})

describe('the grammar', () => {
  const values = new Map<string, Value>([
    [':t', { type: 'BOOL', value: true }],
    [':n', { type: 'N', value: '3' }],
  ])
  const read = (text: string) =>
    new ConditionReader(new Tokens(text), new Placeholders(new Map([['#n', 'n']]), values)).read()
  const item = readItem({ yes: { BOOL: true }, off: { BOOL: false }, n: N(3) })

  /**
   * An expression with what it means. `binds`: 0 for OR, 1 for AND, 2 for NOT and comparisons. A side is in parentheses
   * only if it needs them.
   */
  interface Known {
    text: string
    isTrue: boolean
    binds: number
  }
  const simple = fc.constantFrom<Known>(
    ...[
      ['yes = :t', true],
      ['off = :t', false],
      ['#n BETWEEN :n AND :n', true],
      ['#n IN (:t, :n)', true],
      ['attribute_exists(lost)', false],
      ['size(yes) > :n', false],
      ['(#n) <> :n', false],
    ].map(([text, isTrue]) => ({ text: text as string, isTrue: isTrue as boolean, binds: 2 })),
  )
  const side = ({ text, binds }: Known, least: number): string => (binds >= least ? text : `(${text})`)
  const { known } = fc.letrec<{ known: Known }>((tie) => ({
    known: fc.oneof(
      { maxDepth: 5 },
      simple,
      fc
        .tuple(tie('known'), tie('known'))
        .map(([a, b]) => ({ text: `${side(a, 1)}  AND\n${side(b, 1)}`, isTrue: a.isTrue && b.isTrue, binds: 1 })),
      fc
        .tuple(tie('known'), tie('known'))
        .map(([a, b]) => ({ text: `${side(a, 0)} or ${side(b, 0)}`, isTrue: a.isTrue || b.isTrue, binds: 0 })),
      tie('known').map((a) => ({ text: `NOT ${side(a, 2)}`, isTrue: !a.isTrue, binds: 2 })),
    ),
  }))

  it('[Q4] reads what it means', async () => {
    await fc.assert(
      fc.property(known, ({ text, isTrue }) => {
        expect(evaluateCondition(read(text), item)).toBe(isTrue)
      }),
      { seed: 4740, numRuns: 500 },
    )
  })

  it('[Q4] answers any text with a meaning or with an error of its own', async () => {
    const piece = fc.constantFrom(
      '(',
      ')',
      ',',
      '.',
      '[',
      ']',
      '0',
      '=',
      '<',
      '<>',
      '+',
      '-',
      '#n',
      ':n',
      'yes',
      'size',
      'AND',
      'NOT',
      'IN',
      'BETWEEN',
      'SET',
      'REMOVE',
      'ADD',
      'é',
      '\u00a0',
      '#',
      ' ',
    )
    await fc.assert(
      fc.property(fc.array(piece, { maxLength: 25 }), (pieces) => {
        for (const parse of [
          read,
          (text: string) => new UpdateReader(new Tokens(text), new Placeholders(new Map(), values)).read(),
        ]) {
          try {
            parse(pieces.join(' '))
          } catch (error) {
            expect(error).toBeInstanceOf(DynamoError)
          }
        }
      }),
      { seed: 4740, numRuns: 2000 },
    )
  })

  it('[Q4] does not run out of stack', () => {
    expect(() => read('('.repeat(4000))).toThrow(DynamoError)
    expect(() => read('NOT '.repeat(1000))).toThrow(DynamoError)
    expect(() =>
      new UpdateReader(new Tokens(`SET a = ${'('.repeat(4000)}`), new Placeholders(new Map(), values)).read(),
    ).toThrow(DynamoError)
  })
})
