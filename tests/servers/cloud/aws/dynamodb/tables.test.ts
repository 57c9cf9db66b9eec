import { describe, expect, it } from 'vitest'
import {
  entriesBefore,
  find,
  entriesFrom,
  put,
  remove,
  newSortedMap,
} from '../../../../../src/servers/cloud/aws/dynamodb/data/sorted-map.ts'
import { database, N, S } from './database.ts'

/** Orders of two customers; the numbers are out of order, and some are below 0. */
function shop() {
  const db = database()
  db.createTable(
    'orders',
    { customer: 'S', number: 'N', phase: 'S', sum: 'N' },
    {
      GlobalSecondaryIndexes: [
        {
          IndexName: 'by-phase',
          KeySchema: [
            { AttributeName: 'phase', KeyType: 'HASH' },
            { AttributeName: 'number', KeyType: 'RANGE' },
          ],
          Projection: { ProjectionType: 'KEYS_ONLY' },
        },
      ],
      LocalSecondaryIndexes: [
        {
          IndexName: 'by-sum',
          KeySchema: [
            { AttributeName: 'customer', KeyType: 'HASH' },
            { AttributeName: 'sum', KeyType: 'RANGE' },
          ],
          Projection: { ProjectionType: 'KEYS_ONLY' },
        },
      ],
    },
  )
  for (const customer of ['ann', 'bob']) {
    for (const number of [10, -2, 9, 0.5, -20]) {
      db.call('PutItem', {
        TableName: 'orders',
        Item: {
          customer: S(customer),
          number: N(number),
          phase: S(number > 1 ? 'open' : 'done'),
          sum: N(-number),
          note: S('n'),
        },
      })
    }
  }
  const numbers = (input: object): number[] =>
    db.call('Query', { TableName: 'orders', ...input }).Items.map((item: any) => Number(item.number.N))
  const ann = (condition = '', values = {}, more = {}) =>
    numbers({
      KeyConditionExpression: `customer = :c${condition}`,
      ExpressionAttributeValues: { ':c': S('ann'), ...values },
      ...(condition ? { ExpressionAttributeNames: { '#n': 'number' } } : {}),
      ...more,
    })
  return { ...db, numbers, ann }
}

describe('queries', () => {
  it('[Q4] return one partition in the order of its sort key, in either direction', () => {
    const { ann } = shop()
    expect(ann()).toEqual([-20, -2, 0.5, 9, 10])
    expect(ann('', {}, { ScanIndexForward: false })).toEqual([10, 9, 0.5, -2, -20])
    expect(ann(' AND #n > :n', { ':n': N(-2) })).toEqual([0.5, 9, 10])
    expect(ann(' AND #n <= :n', { ':n': N(-2) })).toEqual([-20, -2])
    expect(ann(' AND :n > #n', { ':n': N(-2) })).toEqual([-20])
    expect(ann(' AND #n BETWEEN :n AND :m', { ':n': N(-2), ':m': N('9.0') })).toEqual([-2, 0.5, 9])
  })

  it('[Q4] sort texts by their bytes, and find them by their beginning', () => {
    const db = database()
    db.createTable('words', { lang: 'S', word: 'S' })
    const words = ['\u{1f600}', '\uffee', 'b', 'a\u0000b', 'a', 'a\u0001', 'ab', 'é']
    for (const word of words) db.call('PutItem', { TableName: 'words', Item: { lang: S('x'), word: S(word) } })
    const found = (condition: string, values = {}) =>
      db
        .call('Query', {
          TableName: 'words',
          KeyConditionExpression: `lang = :l${condition}`,
          ExpressionAttributeValues: { ':l': S('x'), ...values },
        })
        .Items.map((item: any) => item.word.S)
    expect(found('')).toEqual([...words].sort((a, b) => Buffer.compare(Buffer.from(a), Buffer.from(b))))
    expect(found(' AND begins_with(word, :w)', { ':w': S('a') })).toEqual(['a', 'a\u0000b', 'a\u0001', 'ab'])
    expect(found(' AND word > :w', { ':w': S('a') })[0]).toBe('a\u0000b')
  })

  it('[Q4] come in pages, also after the last item of a page is gone', () => {
    const db = shop()
    const page = (more: object) =>
      db.call('Query', {
        TableName: 'orders',
        KeyConditionExpression: 'customer = :c',
        ExpressionAttributeValues: { ':c': S('ann') },
        Limit: 2,
        ...more,
      })
    const first = page({})
    expect(first.LastEvaluatedKey).toEqual({ customer: S('ann'), number: N(-2) })
    db.call('DeleteItem', { TableName: 'orders', Key: first.LastEvaluatedKey })
    const second = page({ ExclusiveStartKey: first.LastEvaluatedKey })
    expect(second.Items.map((item: any) => item.number.N)).toEqual(['0.5', '9'])
    expect(page({ ExclusiveStartKey: second.LastEvaluatedKey })).toMatchObject({ Count: 1 })
    expect(page({ ExclusiveStartKey: second.LastEvaluatedKey }).LastEvaluatedKey).toBeUndefined()
  })

  it('[Q4] end a page at 1 MB and filter afterwards', () => {
    const db = database()
    db.createTable('big', { id: 'S', n: 'N' })
    for (let n = 0; n < 5; n++)
      db.call('PutItem', { TableName: 'big', Item: { id: S('x'), n: N(n), body: S('y'.repeat(300_000)) } })
    const page = db.call('Query', {
      TableName: 'big',
      KeyConditionExpression: 'id = :i',
      FilterExpression: 'size(body) < :n',
      ExpressionAttributeValues: { ':i': S('x'), ':n': N(9) },
    })
    expect(
      db.refusal('Query', {
        TableName: 'big',
        KeyConditionExpression: 'id = :i',
        FilterExpression: 'id = :i',
        ExpressionAttributeValues: { ':i': S('x') },
      }).message,
    ).toContain('non-primary key attributes')
    expect(page).toMatchObject({ Count: 0, ScannedCount: 4, LastEvaluatedKey: { id: S('x'), n: N(3) } })
  })

  it('[Q4] read indexes: a global one has only what it projects, a local one fetches the rest', () => {
    const db = shop()
    const open = {
      TableName: 'orders',
      IndexName: 'by-phase',
      KeyConditionExpression: 'phase = :p',
      ExpressionAttributeValues: { ':p': S('open') },
    }
    expect(db.call('Query', open).Items[0]).toEqual({ phase: S('open'), number: N(9), customer: expect.anything() })
    expect(db.refusal('Query', { ...open, ConsistentRead: true }).message).toBe(
      'Consistent reads are not supported on global secondary indexes',
    )
    expect(db.refusal('Query', { ...open, Select: 'ALL_ATTRIBUTES' }).message).toContain(
      'because its projection type is not ALL',
    )
    const local = {
      TableName: 'orders',
      IndexName: 'by-sum',
      KeyConditionExpression: 'customer = :c',
      ExpressionAttributeValues: { ':c': S('ann') },
    }
    expect(db.call('Query', local).Items[0]).toEqual({ customer: S('ann'), number: N(10), sum: N(-10) })
    expect(db.call('Query', { ...local, Select: 'ALL_ATTRIBUTES' }).Items[0]).toMatchObject({
      note: S('n'),
      phase: S('open'),
    })
  })

  it('[Q4] follow an item whose index key changes', () => {
    const db = shop()
    const open = () =>
      db.call('Query', {
        TableName: 'orders',
        IndexName: 'by-phase',
        KeyConditionExpression: 'phase = :p',
        ExpressionAttributeValues: { ':p': S('open') },
      }).Count
    const set = (UpdateExpression: string, more = {}) =>
      db.call('UpdateItem', {
        TableName: 'orders',
        Key: { customer: S('ann'), number: N(9) },
        UpdateExpression,
        ...more,
      })
    expect(open()).toBe(4)
    set('SET phase = :p', { ExpressionAttributeValues: { ':p': S('done') } })
    expect(open()).toBe(3)
    set('REMOVE phase')
    expect(db.call('DescribeTable', { TableName: 'orders' }).Table).toMatchObject({
      ItemCount: 10,
      GlobalSecondaryIndexes: [{ ItemCount: 9 }],
    })
  })

  it('[Q4] scan a table in segments that have each item once', () => {
    const db = database()
    db.createTable('many', { id: 'N' })
    for (let id = 0; id < 40; id++) db.call('PutItem', { TableName: 'many', Item: { id: N(id) } })
    const segments = [0, 1, 2].map((Segment) =>
      db.call('Scan', { TableName: 'many', Segment, TotalSegments: 3 }).Items.map((item: any) => Number(item.id.N)),
    )
    expect(segments.flat().sort((a, b) => a - b)).toEqual(Array.from({ length: 40 }, (_, id) => id))
    expect(segments.every((ids) => ids.length > 0)).toBe(true)
  })
})

describe('sorted entries', () => {
  it('[Q4] find, add and take away among 50,000 by looking at few', () => {
    const all = newSortedMap<number>()
    // 7919 is prime to 50,000: each number comes once, in no order.
    for (let n = 0; n < 50_000; n++) put(all, String((n * 7919) % 50_000).padStart(5, '0'), n)
    let looks = 0
    const watched = {
      ...all,
      blocks: all.blocks.map(
        (block) =>
          new Proxy(block, {
            get: (target, name, receiver) => {
              looks++
              return Reflect.get(target, name, receiver)
            },
          }),
      ),
    }
    expect(find(watched, '25000')).toBeDefined()
    expect(find(watched, '2500x')).toBeUndefined()
    expect([...entriesFrom(watched, '49998')].map(({ key }) => key)).toEqual(['49998', '49999'])
    expect(entriesBefore(watched, '00002').next().value).toMatchObject({ key: '00001' })
    expect(looks).toBeLessThan(300)
    remove(all, '25000')
    expect([find(all, '25000'), all.size, [...entriesFrom(all, '')].length]).toEqual([undefined, 49_999, 49_999])
    expect(Math.max(...all.blocks.map((block) => block.length))).toBeLessThanOrEqual(512)
  })
})

describe('numbers', () => {
  const kept = (text: string) => {
    const db = database()
    db.createTable('numbers', { id: 'S' })
    const put = db.refusal('PutItem', { TableName: 'numbers', Item: { id: S('x'), n: N(text) } })
    return put.type === 'none'
      ? db.call('GetItem', { TableName: 'numbers', Key: { id: S('x') } }).Item.n.N
      : put.message.replace('1 validation error detected: ', '')
  }

  // https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/HowItWorks.NamingRulesDataTypes.html#HowItWorks.DataTypes.Number
  it.each([
    ['0042.1200', '42.12'],
    ['-0', '0'],
    ['1.5E2', '150'],
    ['.5', '0.5'],
    ['12345678901234567890123456789012345678', '12345678901234567890123456789012345678'],
    ['1E125', `1${'0'.repeat(125)}`],
    ['1E-130', `0.${'0'.repeat(129)}1`],
    ['1E126', 'Number overflow. Attempting to store a number with magnitude larger than supported range'],
    ['1e-131', 'Number underflow. Attempting to store a number with magnitude smaller than supported range'],
    [
      `1${'0'.repeat(300_000)}1`,
      'Number overflow. Attempting to store a number with magnitude larger than supported range',
    ],
    ['1'.repeat(39), 'Attempting to store more than 38 significant digits in a Number'],
    ['NaN', 'The parameter cannot be converted to a numeric value: NaN'],
    ['', 'The parameter cannot be converted to a numeric value: '],
  ])('[Q4] %.40s is %s', (text, expected) => {
    expect(kept(text)).toBe(expected)
  })
})
