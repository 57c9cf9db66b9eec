import type { BrokerView, BusView, Lane, Message, Point, ReaderView } from './model.ts'

/** Remembers what a message is after its latest step, so that a reader who goes back finds it again. */
export function snapshotMessage(message: Message | undefined): void {
  const last = message?.steps.at(-1)
  if (last) last.after = { state: message!.state, attempts: message!.attempts }
}

/**
 * Keeps the state at this point of the log. Messages, their steps and the series only grow, so their lengths are
 * enough; what changes in place is copied.
 */
export function snapshotBus({ version, brokers }: BusView): () => BusView {
  const kept = [...brokers].map(([name, broker]) => [name, keepBroker(broker, version)] as const)
  return () => ({ version, brokers: new Map(kept.map(([name, make]) => [name, make()])) })
}

function keepBroker(
  { lanes, channels, groups, messages: _, list, errors, ...rest }: BrokerView,
  count: number,
): () => BrokerView {
  const length = list.length
  const [places, made, teams, wrong] = [[...lanes.values()].map(keepLane), [...channels], [...groups], [...errors]]
  return () => {
    const messages = list.slice(0, length).map((message) => messageAt(message, count))
    return {
      ...rest,
      list: messages,
      messages: new Map(messages.map((message) => [message.id, message])),
      lanes: new Map(places.map((make) => make(messages)).map((lane) => [lane.id, lane])),
      channels: new Map(made),
      groups: new Map(teams),
      errors: [...wrong],
    }
  }
}

function messageAt(message: Message, count: number): Message {
  const steps = message.steps.filter(({ seq }) => seq < count)
  return { ...message, ...steps.at(-1)!.after, steps }
}

function keepLane({ inside, readers, series, ...rest }: Lane): (messages: readonly Message[]) => Lane {
  // A partition keeps all that it was sent: copying that each time would take more memory than the log.
  const ids = inside.size === rest.total ? null : [...inside]
  const [points, all] = [keepSeries(series), [...readers.values()].map(keepReader)]
  return (messages) => ({
    ...rest,
    series: points(),
    readers: new Map(all.map((make) => make()).map((reader) => [reader.queue, reader])),
    inside: new Set(ids ?? messages.filter(({ lanes }) => lanes.includes(rest.id)).map(({ id }) => id)),
  })
}

function keepReader({ unacked, lag, ...rest }: ReaderView): () => ReaderView {
  const [out, points] = [[...unacked], keepSeries(lag)]
  return () => ({ ...rest, unacked: new Set(out), lag: points() })
}

/** The last point may still change. */
function keepSeries(series: readonly Point[]): () => Point[] {
  const [length, last] = [series.length, series.at(-1)]
  const copy = last && { ...last }
  return () => (copy === undefined ? [] : [...series.slice(0, length - 1), { ...copy }])
}
