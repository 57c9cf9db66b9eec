import type { BusMessage, BusReplay } from '../../../contract/bus.ts'
import { reportProblem } from '../../message-broker.ts'
import { encodeUtf8 } from '../../payload.ts'
import { getFilterSubjects, markReady } from './consumer/consumer.ts'
import type { Consumer, Broker, Stream } from './state.ts'
import { publish } from './core/publish.ts'
import { countFrom, findStreamBySubject } from './stream/store.ts'
import { isValidLiteral } from './subjects.ts'
import { emitRequeued } from './events.ts'
import { encodeHeaderBlock } from './wire/headers.ts'

/** Publishes a learner's message (SPEC B4) to its subject, as if a client had sent it. */
export function publishManually(broker: Broker, { channel, headers, body }: BusMessage, fault?: string): void {
  if (!isValidLiteral(channel))
    return reportProblem(
      broker,
      `nothing was published: ${channel || 'an empty text'} is no subject; a subject is tokens with dots between them, such as orders.new, without spaces, * or >`,
    )
  const block = headers.length === 0 ? null : encodeHeaderBlock(headers)
  publish(
    broker,
    { subject: channel, reply: '', headers: block, data: encodeUtf8(body), fd: null },
    { from: '', ...(fault === undefined ? {} : { fault }) },
  )
}

/** Makes a consumer read again from a sequence of its stream (SPEC B4). */
export function replayManually(broker: Broker, { channel, queue, offset }: BusReplay): void {
  const stream = broker.state.streams.get(channel) ?? findStreamBySubject(broker.state, channel)
  if (stream === undefined)
    return reportProblem(broker, `nothing to replay: there is no stream ${channel}, and none that keeps this subject`)
  const consumer = stream.consumers.get(queue)
  if (consumer === undefined)
    return reportProblem(broker, `nothing to replay: stream ${stream.config.name} has no consumer ${queue}`)
  const seq = offset === 'earliest' ? stream.first : offset === 'latest' ? stream.last + 1 : Number(offset)
  if (!Number.isInteger(seq) || seq < 0)
    return reportProblem(
      broker,
      `nothing to replay: ${offset} is not a sequence; sequences count from 1, or say earliest or latest`,
    )
  rewind(broker, stream, consumer, Math.min(Math.max(seq, stream.first, 1), stream.last + 1))
}

function rewind(broker: Broker, stream: Stream, consumer: Consumer, seq: number): void {
  for (const held of [...consumer.pending.keys()].sort((a, b) => a - b))
    emitRequeued(broker, stream, consumer, held, 'replay')
  consumer.pending.clear()
  consumer.again.clear()
  consumer.redeliver = []
  consumer.skipList = null
  consumer.nextSeq = seq
  Object.assign(consumer.floor, { consumer: consumer.nextDelivery - 1, stream: seq - 1 })
  Object.assign(consumer.delivered, { stream: seq - 1 })
  consumer.left = countFrom(stream, seq, getFilterSubjects(consumer))
  markReady(broker, stream, consumer)
}
