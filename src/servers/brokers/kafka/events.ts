import { toLoggedBody, decodeUtf8 } from '../../payload.ts'
import { CODECS, type BatchHeader, type Record } from './log/batch.ts'
import type { Batch } from './log/log.ts'
import { errorName } from './wire/errors.ts'
import type { Broker, Caller, Partition, Topic } from './state.ts'

const SYSTEM = 'kafka'

/**
 * Logs each appended record (SPEC B3). If only clients can decompress a batch, its records have a number but no
 * content.
 */
export function emitProduced(
  { io }: Broker,
  partition: Partition,
  batch: Batch,
  records: Record[] | null,
  from: string,
  fd?: number,
  fault?: string,
): void {
  const place = {
    system: SYSTEM,
    from,
    channel: partition.topic,
    partition: partition.index,
    ...(fault === undefined ? {} : { fault }),
  } as const
  if (records === null) {
    const text = `(compressed with ${CODECS[batch.header.codec] ?? batch.header.codec})`
    for (let n = 0; n < batch.header.count; n++) {
      io.emit(
        {
          kind: 'bus.produce',
          ...place,
          message: batch.message + n,
          offset: batch.base + n,
          key: null,
          headers: [],
          body: { text, size: 0 },
        },
        fd,
      )
    }
    return
  }
  for (const record of records) {
    io.emit(
      {
        kind: 'bus.produce',
        ...place,
        message: batch.message + record.delta,
        offset: batch.base + record.delta,
        key: record.key === null ? null : decodeUtf8(record.key),
        headers: record.headers.map(([name, value]) => [name, value === null ? '' : decodeUtf8(value)]),
        body: record.value === null ? { text: '', size: 0 } : toLoggedBody(record.value),
      },
      fd,
    )
  }
}

/** The offsets of the records in a batch: all from the first to the last, unless the batch was compacted. */
export function listBatchOffsets(batch: Batch, records: () => Record[] | null): number[] {
  const header: BatchHeader = batch.header
  if (header.count === batch.last - batch.base + 1)
    return Array.from({ length: header.count }, (_, n) => batch.base + n)
  return (records() ?? []).map((record) => batch.base + record.delta)
}

export function emitDropped({ io }: Broker, partition: Partition, batch: Batch, offset: number, reason: string): void {
  if (batch.header.control) return
  io.emit({
    kind: 'bus.drop',
    system: SYSTEM,
    message: batch.message + offset - batch.base,
    channel: partition.topic,
    queue: partition.topic,
    partition: partition.index,
    offset,
    reason,
  })
}

export function emitTopic(
  { io }: Broker,
  topic: Topic,
  change: 'created' | 'changed' | 'deleted',
  by: string,
  fd?: number,
): void {
  io.emit(
    {
      kind: 'bus.channel',
      system: SYSTEM,
      what: 'topic',
      name: topic.name,
      change,
      by,
      detail: { partitions: topic.partitions.length, ...Object.fromEntries(topic.config) },
    },
    fd,
  )
}

export function emitError({ io }: Broker, caller: Caller, code: number, detail: string, channel?: string): void {
  io.emit(
    {
      kind: 'bus.error',
      system: SYSTEM,
      to: io.peer(caller.fd),
      code: errorName(code),
      detail,
      ...(channel === undefined ? {} : { channel }),
    },
    caller.fd,
  )
}

export function emitLeader({ io }: Broker, partition: Partition, reason: string): void {
  io.emit({
    kind: 'bus.leader',
    system: SYSTEM,
    channel: partition.topic,
    partition: partition.index,
    leader: partition.leader < 0 ? '' : String(partition.leader),
    isr: partition.isr.map(String),
    epoch: partition.leaderEpoch,
    reason,
  })
}
