import type { EventOf } from '../../contract/events.ts'
import { SOURCE_HEADER } from '../../contract/functions.ts'
import type { Rate } from './price-model.ts'
import { MESSAGE_PRICES } from './prices.ts'

export interface BilledUsage {
  owner: string
  rate: Rate
  amount: number
}

/** SQS and SNS count each 64 KB of a payload, DynamoDB each KB of what is written. */
const CHUNK = 64 * 1024
const KB = 1024

/** What a request to an API of AWS costs; nothing for one that is free or no such request. */
export function meterAwsCall({ headers, body }: EventOf<'http.request'>): BilledUsage[] {
  const chunks = Math.max(1, Math.ceil(body.size / CHUNK))
  const queue = queueOf({ headers, body })
  // The messages had to be received.
  if (queue !== undefined) return [{ owner: 'SQS', rate: rateOf(queue), amount: chunks }]
  const target = valueOf(headers, 'x-amz-target')
  if (target === undefined)
    return isPublish(headers, body.text) ? [{ owner: 'SNS', rate: MESSAGE_PRICES.sns, amount: chunks }] : []
  const [service = '', action = ''] = target.split('.')
  if (service === 'AmazonSQS')
    return [
      {
        owner: 'SQS',
        rate: body.text.includes('.fifo"') ? MESSAGE_PRICES.sqsFifo : MESSAGE_PRICES.sqs,
        amount: chunks,
      },
    ]
  return service.startsWith('DynamoDB_') ? tableCall(action, body) : []
}

const valueOf = (headers: EventOf<'http.request'>['headers'], wanted: string): string | undefined =>
  headers.find(([name]) => name.toLowerCase() === wanted.toLowerCase())?.[1]

type Sent = Pick<EventOf<'http.request'>, 'headers' | 'body'>

/** The queue whose messages a request brings to a function. */
const queueOf = ({ headers, body }: Sent): string | undefined =>
  body.text.includes('"eventSource":"aws:sqs"') ? valueOf(headers, SOURCE_HEADER) : undefined
const rateOf = (queue: string): Rate => (queue.endsWith('.fifo') ? MESSAGE_PRICES.sqsFifo : MESSAGE_PRICES.sqs)

/** What an event source brings to a function. */
export interface Batch {
  exchange: number
  /** Each message was received before. */
  isRedelivery: boolean
  /** If they come from SQS: how many messages, and what it costs to receive them and, later, to delete them. */
  queue: { messages: number; receipt: BilledUsage; deletion: BilledUsage } | null
}

export function parseEventBatch(request: EventOf<'http.request'>): Batch | null {
  if (valueOf(request.headers, SOURCE_HEADER) === undefined) return null
  const counts = [...request.body.text.matchAll(/"ApproximateReceiveCount":"(\d+)"/g)]
  const queue = queueOf(request)
  return {
    exchange: request.exchange,
    isRedelivery: counts.length > 0 && counts.every(([, count]) => Number(count) > 1),
    queue:
      queue === undefined
        ? null
        : {
            messages: messagesIn(request.body),
            receipt: meterAwsCall(request)[0]!,
            deletion: { owner: 'SQS', rate: rateOf(queue), amount: 1 },
          },
  }
}

/** The log has only the beginning of a large batch. Its other records are taken to be as long as those. */
function messagesIn({ text, size }: Sent['body']): number {
  const places = [...text.matchAll(/"eventSource":"aws:sqs"/g)].map(({ index }) => index)
  if (places.length < 2 || text.endsWith('}]}')) return places.length
  return Math.round((size * (places.length - 1)) / (places.at(-1)! - places[0]!))
}

/** SNS has the older protocol: a form whose field names the action. */
const isPublish = (headers: EventOf<'http.request'>['headers'], text: string): boolean =>
  /(^|&)Action=Publish(Batch)?(&|$)/.test(text) &&
  valueOf(headers, 'content-type')?.startsWith('application/x-www-form-urlencoded') === true

/**
 * Request units of DynamoDB. The log has what was sent, not the items, so a write counts the size of its request. A
 * read counts as one of up to 4 KB, half a unit unless it asks for consistency. Each item of a batch or a transaction
 * counts by itself, and transactions cost twice as much.
 */
function tableCall(action: string, body: Sent['body']): BilledUsage[] {
  const writes = (amount: number): BilledUsage[] => [{ owner: 'DynamoDB', rate: MESSAGE_PRICES.dynamodbWrites, amount }]
  const reads = (amount: number): BilledUsage[] => [{ owner: 'DynamoDB', rate: MESSAGE_PRICES.dynamodbReads, amount }]
  const unitsOf = (sizes: readonly number[]): number =>
    sizes.reduce((sum, size) => sum + Math.max(1, Math.ceil(size / KB)), 0)
  const readUnit = /"ConsistentRead": ?true/.test(body.text) ? 1 : 0.5
  switch (action) {
    case 'PutItem':
    case 'UpdateItem':
    case 'DeleteItem':
      return writes(unitsOf([body.size]))
    case 'BatchWriteItem':
      return writes(unitsOf(itemSizes(body, /"(Put|Delete)Request": ?\{/g, 25)))
    case 'TransactWriteItems':
      return writes(2 * unitsOf(itemSizes(body, ACTION, 100)))
    case 'GetItem':
    case 'Query':
    case 'Scan':
      return reads(readUnit)
    case 'BatchGetItem':
      return reads(readUnit * itemSizes(body, /"\}\}/g, 100).length)
    case 'TransactGetItems':
      return reads(2 * itemSizes(body, ACTION, 100).length)
    default:
      return []
  }
}

/** An action of a transaction, but not an attribute of the same name. */
const ACTION = /"(Put|Update|Delete|ConditionCheck|Get)": ?\{"[A-Z][a-z]/g

/**
 * The sizes of the items in a request, each of which has one `mark`. The log has only the beginning of a large request.
 * Its other items, up to `most` in all, are taken to be as long as those.
 */
function itemSizes({ text, size }: Sent['body'], mark: RegExp, most: number): number[] {
  const places = [...text.matchAll(mark)].map(({ index }) => index)
  if (places.length < 2) return [size]
  const [first, last] = [places[0]!, places.at(-1)!]
  const sizes = places.slice(1).map((place, i) => place - places[i]!)
  const usual = (last - first) / sizes.length
  const isWhole = new TextEncoder().encode(text).length >= size
  const left = isWhole ? 1 : Math.max(1, Math.min(most - sizes.length, Math.round((size - last) / usual)))
  return [...sizes, ...Array.from({ length: left }, () => (size - last) / left)]
}
