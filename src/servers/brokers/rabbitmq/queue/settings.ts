import { lookup, getTableString, type Table } from '../wire/table.ts'

/** The settings in a queue's arguments. Times in milliseconds. */
export interface Settings {
  type: 'classic' | 'quorum'
  messageTtl: number | null
  expires: number | null
  maxLength: number | null
  maxBytes: number | null
  overflow: 'drop-head' | 'reject-publish' | 'reject-publish-dlx'
  deadLetterExchange: string | null
  deadLetterKey: string | null
  maxPriority: number | null
  singleActive: boolean
  deliveryLimit: number | null
}

/** The default delivery limit of quorum queues since RabbitMQ 4.0. */
const DELIVERY_LIMIT = 20

export function parseQueueSettings(args: Table): Settings {
  const quorum = getTableString(args, 'x-queue-type') === 'quorum'
  const overflow = (getTableString(args, 'x-overflow') ?? 'drop-head') as Settings['overflow']
  const limit = getTableNumber(args, 'x-delivery-limit')
  return {
    type: quorum ? 'quorum' : 'classic',
    messageTtl: getTableNumber(args, 'x-message-ttl'),
    expires: getTableNumber(args, 'x-expires'),
    maxLength: getTableNumber(args, 'x-max-length'),
    maxBytes: getTableNumber(args, 'x-max-length-bytes'),
    // Quorum queues support only two strategies. The third has no effect.
    overflow: quorum && overflow === 'reject-publish-dlx' ? 'drop-head' : overflow,
    deadLetterExchange: getTableString(args, 'x-dead-letter-exchange') ?? null,
    deadLetterKey: getTableString(args, 'x-dead-letter-routing-key') ?? null,
    maxPriority: getTableNumber(args, 'x-max-priority'),
    singleActive: lookup(args, 'x-single-active-consumer')?.value === true,
    // A negative limit means none.
    deliveryLimit: !quorum || (limit !== null && limit < 0) ? null : (limit ?? DELIVERY_LIMIT),
  }
}

export function getTableNumber(args: Table, name: string): number | null {
  const value = lookup(args, name)?.value
  return typeof value === 'number' ? value : null
}
