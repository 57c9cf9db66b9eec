import { describe, expect, it } from 'vitest'
import {
  recordChange,
  formatSequenceNumber,
  type Stream,
} from '../../../../../src/servers/cloud/aws/dynamodb/data/stream.ts'
import { toRow } from '../../../../../src/servers/cloud/aws/dynamodb/data/table.ts'
import { readItem } from '../../../../../src/servers/cloud/aws/dynamodb/data/value.ts'
import { failureMessage } from '../../../../../src/servers/cloud/aws/streams/destination.ts'
import {
  advance,
  ended,
  startLanes,
  type DiscardedBatch,
  type Result,
  type StreamRules,
} from '../../../../../src/servers/cloud/aws/streams/reader.ts'

const RULES: StreamRules = {
  batchSize: 100,
  windowMs: 0,
  maxAgeMs: Infinity,
  maxRetries: Infinity,
  bisects: false,
  reportsFailures: false,
  lanes: 1,
}
const START = Date.UTC(2026, 0, 1)

/** A stream with changes of these items, and a function that is called until there is nothing to do. */
function reading(
  ids: string[],
  rules: Partial<StreamRules>,
  handler: (ids: string[], call: number) => Result | unknown,
) {
  const stream: Stream = {
    arn: 'arn:aws:dynamodb:us-east-1:000000000000:table/t/stream/x',
    label: 'x',
    table: 't',
    view: 'KEYS_ONLY',
    keys: [{ name: 'id', type: 'S' }],
    created: START,
    isOn: true,
    shard: 'shard',
    records: [],
    first: 0,
  }
  const write = (id: string, now: number) =>
    recordChange(stream, undefined, toRow(readItem({ id: { S: id } })), now, false)
  for (const id of ids) write(id, START)
  const all = { ...RULES, ...rules }
  const lanes = startLanes(stream, all, false)
  const calls: { at: number; ids: string[] }[] = []
  const done: { id: string; number: number }[] = []
  const given: DiscardedBatch[] = []
  let now = START
  const idOf = ({ keys }: { keys: Map<string, any> }): string => keys.get('id').value
  const run = (until = START + 48 * 3600 * 1000) => {
    for (;;) {
      const steps = lanes.map((lane) => ({ lane, step: advance(lane, stream, all, now) }))
      for (const { lane, step } of steps) {
        if (step.kind === 'drop') given.push(step.given)
        if (step.kind !== 'send') continue
        calls.push({ at: now - START, ids: step.records.map(idOf) })
        const answer = handler(step.records.map(idOf), calls.length) as Result | undefined
        const over = ended(lane, stream, all, answer?.kind ? answer : { kind: 'returned', response: answer }, now)
        if (over) given.push(over)
        if (!answer?.kind) done.push(...step.records.map((one) => ({ id: idOf(one), number: one.number })))
      }
      if (steps.some(({ step }) => step.kind !== 'wait')) continue
      const times = steps.flatMap(({ step }) => (step.kind === 'wait' && step.until !== null ? step.until : []))
      if (times.length === 0 || Math.min(...times) > until) return
      now = Math.min(...times)
    }
  }
  run()
  return { calls, done, batches: () => calls.map((call) => call.ids.join('')), given, stream, write, run }
}
const failed: Result = { kind: 'failed' }
const failuresOf = (...numbers: (number | string | null)[]) => ({
  batchItemFailures: numbers.map((number) => ({
    itemIdentifier: typeof number === 'number' ? formatSequenceNumber(number) : number,
  })),
})

// https://docs.aws.amazon.com/lambda/latest/dg/services-dynamodb-errors.html and
// services-ddb-batchfailurereporting.html
describe('a stream read by a function', () => {
  it('[Q4] comes in order, in batches of the size that is set', () => {
    expect(reading([...'abcde'], { batchSize: 2 }, () => null).batches()).toEqual(['ab', 'cd', 'e'])
  })

  it('[Q4] waits for a full batch only as long as its window', () => {
    const few = reading([...'ab'], { windowMs: 5000 }, () => null)
    expect(few.calls).toEqual([{ at: 5000, ids: ['a', 'b'] }])
    expect(reading([...'ab'], { windowMs: 5000, batchSize: 2 }, () => null).calls[0]!.at).toBe(0)
  })

  it('[Q4] is held up by a record that always fails, for a day', () => {
    const { calls, given, stream, write, run } = reading([...'ab'], { batchSize: 1 }, (ids) =>
      ids[0] === 'a' ? failed : null,
    )
    expect(calls.length).toBeGreaterThan(1000)
    expect(calls.slice(0, 4).map(({ at }) => at)).toEqual([0, 1000, 3000, 7000])
    expect(calls.every(({ ids }) => ids[0] === 'a')).toBe(true)
    expect([given, stream.records]).toEqual([[], []])
    write('c', START + 25 * 3600 * 1000)
    run()
    expect(calls.at(-1)!.ids).toEqual(['c'])
  })

  it('[Q4] goes on after the retries that are set, and says what it gave up', () => {
    const { batches, given, stream } = reading([...'abc'], { batchSize: 2, maxRetries: 2 }, (ids) =>
      ids.includes('a') ? failed : null,
    )
    expect(batches()).toEqual(['ab', 'ab', 'ab', 'c'])
    expect(failureMessage(stream, given[0]!, { functionArn: 'f', requestId: 'r', now: START })).toMatchObject({
      requestContext: { condition: 'RetryAttemptsExhausted', approximateInvokeCount: 3 },
      DDBStreamBatchInfo: {
        startSequenceNumber: formatSequenceNumber(0),
        endSequenceNumber: formatSequenceNumber(1),
        batchSize: 2,
        approximateArrivalOfFirstRecord: '2026-01-01T00:00:00Z',
      },
    })
  })

  it('[Q4] goes on after the age that is set', () => {
    const { calls, given } = reading([...'a'], { maxAgeMs: 60_000 }, () => failed)
    expect(calls.at(-1)!.at).toBeLessThanOrEqual(60_000)
    expect(given).toMatchObject([{ condition: 'RecordAgeExceeded', records: [{ number: 0 }] }])
  })

  it('[Q4] isolates a bad record by halving the batch, which is no retry', () => {
    const { batches, given } = reading([...'abcd'], { bisects: true, maxRetries: 1 }, (ids) =>
      ids.includes('c') ? failed : null,
    )
    expect(batches()).toEqual(['abcd', 'ab', 'cd', 'c', 'c', 'd'])
    expect(given.map(({ records }) => records.map(({ number }) => number))).toEqual([[2]])
  })

  it('[Q4] is tried again from the first failure that the function reports', () => {
    const { batches } = reading([...'abcd'], { reportsFailures: true }, (_ids, call) =>
      call === 1 ? failuresOf(3, 1) : null,
    )
    expect(batches()).toEqual(['abcd', 'bcd'])
  })

  it.each<[string, unknown, boolean]>([
    ['an empty list', failuresOf(), true],
    ['no list', { batchItemFailures: null }, true],
    ['an empty answer', {}, true],
    ['no answer', null, true],
    ['an empty id', failuresOf(''), false],
    ['no id', failuresOf(null), false],
    ['a wrong key', { batchItemFailures: [{ id: formatSequenceNumber(1) }] }, false],
  ])('[Q4] takes %s for a batch that went well: %s', (_name, response, isGood) => {
    expect(
      reading([...'ab'], { reportsFailures: true }, (_ids, call) => (call === 1 ? response : null)).batches(),
    ).toEqual(isGood ? ['ab'] : ['ab', 'ab'])
  })

  it('[Q4] ignores reports that the mapping does not ask for', () => {
    expect(reading([...'ab'], {}, () => failuresOf(1)).batches()).toEqual(['ab'])
  })

  it('[Q4] looks once at a record that nobody wants', () => {
    const { stream, write } = reading([...'ab'], {}, () => null)
    const [lane] = startLanes(stream, RULES, false)
    let looks = 0
    const isWanted = () => {
      looks++
      return false
    }
    for (let n = 0; n < 3; n++)
      expect(advance(lane!, stream, RULES, START, isWanted)).toEqual({ kind: 'wait', until: null })
    write('c', START)
    advance(lane!, stream, RULES, START, isWanted)
    expect(looks).toBe(3)
  })

  it('[Q4] does not count a call that the function had no room for', () => {
    const { batches, given } = reading([...'a'], { maxRetries: 0 }, (_ids, call) =>
      call < 4 ? { kind: 'not-called' } : null,
    )
    expect([batches(), given]).toEqual([['a', 'a', 'a', 'a'], []])
  })

  it('[Q4] keeps the order of each item in parallel batches', () => {
    const ids = Array.from({ length: 60 }, (_, n) => 'abcdef'[n % 6]!)
    const { calls, done } = reading(ids, { lanes: 3, batchSize: 5 }, (_ids, call) => (call % 4 === 1 ? failed : null))
    expect(calls.filter(({ at }) => at === 0).length).toBeGreaterThan(1)
    expect(done.map(({ number }) => number).sort((a, b) => a - b)).toEqual(ids.map((_id, number) => number))
    for (const id of 'abcdef')
      expect(done.filter((one) => one.id === id).map(({ number }) => number)).toEqual(
        ids.flatMap((one, number) => (one === id ? number : [])),
      )
  })
})
