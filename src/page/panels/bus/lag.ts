import { isUnsettled, computeLag } from '../../../views/reducers/index.ts'
import type { BrokerView, Lane, Message, ReaderView } from '../../../views/reducers/index.ts'

/** A reader of a queue or partition, and how many of its messages it has yet to settle. '': nobody reads it. */
interface Lag {
  reader: string
  waiting: number
}

/** Groups that share a lane go by their own names, which they keep while none of their consumers runs. */
const nameOf = (lane: Lane, { queue, owner }: ReaderView): string =>
  queue !== lane.id && !lane.transient && (lane.readers.size > 1 || owner === '') ? queue : owner

/** The lag of each reader. */
export function listReaderLags(lane: Lane): Lag[] {
  if (lane.readers.size === 0) return [{ reader: '', waiting: lane.partition === null ? lane.inside.size : 0 }]
  const lags = [...lane.readers.values()].map((one) => ({ reader: nameOf(lane, one), waiting: computeLag(lane, one) }))
  return [...new Map(lags.map((lag) => [lag.reader, lag])).values()]
}

/** The groups and queues that still have to settle a message which another has finished with. */
export function listPendingReaders({ lanes }: BrokerView, message: Message): string[] {
  if (message.state !== 'done') return []
  return message.lanes
    .flatMap((id) => lanes.get(id) ?? [])
    .flatMap((lane) =>
      [...lane.readers.values()]
        .filter((reader) => isUnsettled(lane, reader, message))
        .map((reader) => nameOf(lane, reader) || lane.channel),
    )
}
