import type { EventOf } from '../../../contract/events.ts'
import { ensureLane, ensureReader, sampleLane } from './lanes.ts'
import type { BrokerView, Lane, Message, ReaderView } from './model.ts'

/** NATS: a consumer reads its stream from its creation on, as far as its filter allows. */
export function onConsumer(at: BrokerView, { name, detail, change, t }: EventOf<'bus.channel'>): void {
  const stream = String(detail['stream'] ?? '')
  const lane = ensureLane(at, stream, stream)
  const queue = name.slice(stream.length + 1)
  if (change === 'deleted') lane.readers.delete(queue)
  else if (!lane.readers.has(queue)) {
    const reader = ensureReader(at, lane, queue, lane.total)
    reader.filters = typeof detail['filter'] === 'string' ? detail['filter'].split(', ') : []
    // Only some consumers begin with the messages that already exist.
    if (detail['deliver'] === 'all')
      reader.skipped -= [...lane.inside].filter((id) => matchesSubject(reader, at.messages.get(id)!)).length
    else reader.from = (at.list.at(-1)?.id ?? 0) + 1
    reader.lag = []
    sampleLane(lane, t)
  }
}

/** Whether a reader reads a message's subject. */
export const matchesSubject = ({ filters }: ReaderView, { channel }: Message): boolean =>
  filters.length === 0 || filters.some((filter) => fits(filter.split('.'), channel.split('.')))

function fits(filter: string[], subject: string[]): boolean {
  const length = filter.at(-1) === '>' ? filter.length - 1 : filter.length
  if (filter.at(-1) === '>' ? subject.length <= length : subject.length !== length) return false
  return filter.slice(0, length).every((token, i) => token === '*' || token === subject[i])
}

const SETTLED: ReadonlySet<string> = new Set(['acknowledged', 'rejected', 'given up', 'dead'])

const hasSettled = (reader: ReaderView, { steps }: Message): boolean =>
  steps.some(({ kind, queue }) => queue === reader.queue && SETTLED.has(kind))

/** Whether a message counts towards a reader's lag. */
export function isUnsettled(lane: Lane, reader: ReaderView, message: Message): boolean {
  if (lane.transient) return false
  if (lane.partition !== null) return typeof message.offset === 'number' && message.offset >= reader.done
  if (!lane.inside.has(message.id)) return false
  return (
    reader.queue === lane.id ||
    (message.id >= reader.from && matchesSubject(reader, message) && !hasSettled(reader, message))
  )
}

/** Handles a message that has left its stream. Readers that have not reached it never will. */
export function passOver(lane: Lane, message: Message): void {
  for (const reader of lane.readers.values()) {
    const settled = hasSettled(reader, message)
    if (reader.queue === lane.id || settled || message.id < reader.from || !matchesSubject(reader, message)) continue
    reader.done++
    reader.unacked.delete(message.id)
  }
}
