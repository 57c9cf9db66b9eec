import type { LabEvent } from '../../contract/events.ts'
import { isBroker, type Lab } from '../../contract/lab.ts'
import { CheckMistake, type RequestOf } from './judge-protocol.ts'
import { resolveProcesses } from './service-control.ts'
import type { LabWorld } from './advance-time.ts'

/** Finds a broker by its name. A wrong name is a mistake in the check. */
export function assertBroker(world: LabWorld, lab: Lab, name: string): void {
  const brokers = lab.services.filter(isBroker).map((service) => service.name)
  const [first] = resolveProcesses(world, name)
  if (brokers.includes(world.process(first!)!.service)) return
  throw new CheckMistake(
    `${name} is not a broker; ${brokers.length === 0 ? 'this lab has none' : `the brokers are ${brokers.join(', ')}`}`,
  )
}

/** Publishes a message `times` times. */
export function publish(world: LabWorld, lab: Lab, { process, message, times }: RequestOf<'publish'>): void {
  assertBroker(world, lab, process)
  for (let i = 0; i < times; i++) world.apply({ type: 'publish', process, message })
}

/** How many messages a queue (group, durable consumer) has not finished, according to the log. */
export function countConsumerLag(world: LabWorld, lab: Lab, { process, queue, channel }: RequestOf<'lag'>): number {
  assertBroker(world, lab, process)
  const names = resolveProcesses(world, process)
  const about = world.log.events
    .filter(isOfMessage)
    .filter((event) => names.includes(event.process) && (channel === undefined || event.channel === channel))
  return about.some(({ system }) => system === 'kafka') ? behindCommits(about, queue, channel) : notDone(about, queue)
}

const OF_MESSAGES = ['bus.produce', 'bus.deliver', 'bus.ack', 'bus.requeue', 'bus.dead', 'bus.drop'] as const
type MessageEvent = Extract<LabEvent, { kind: (typeof OF_MESSAGES)[number] }>
const isOfMessage = (event: LabEvent): event is MessageEvent => (OF_MESSAGES as readonly string[]).includes(event.kind)

/** Kafka: the number of messages after the group's committed offset in each partition. */
function behindCommits(events: MessageEvent[], group: string, channel?: string): number {
  const topics = new Set(events.flatMap((event) => ('queue' in event && event.queue === group ? [event.channel] : [])))
  const ends = new Map<string, number>()
  const committed = new Map<string, number>()
  for (const event of events) {
    if (event.kind === 'bus.produce' && (channel !== undefined || topics.has(event.channel)))
      ends.set(placeOf(event), Number(event.offset) + 1)
    if (event.kind === 'bus.ack' && event.queue === group && event.outcome === 'commit')
      committed.set(placeOf(event), Number(event.offset))
  }
  return [...ends].reduce((sum, [place, end]) => sum + Math.max(0, end - (committed.get(place) ?? 0)), 0)
}

const placeOf = ({ channel, partition = 0 }: { channel: string; partition?: number }): string =>
  `${channel}/${partition}`

/** Other systems: messages that were put into the queue but neither acknowledged nor removed in another way. */
function notDone(events: MessageEvent[], queue: string): number {
  const open = new Set<number>()
  for (const event of events) {
    if (event.kind === 'bus.produce') {
      if (event.queues?.includes(queue)) open.add(event.message)
    } else if (event.queue !== queue) continue
    else if (event.kind === 'bus.deliver' || event.kind === 'bus.requeue') open.add(event.message)
    else if (
      event.kind !== 'bus.ack' ||
      event.outcome === 'ack' ||
      event.outcome === 'reject' ||
      event.outcome === 'term'
    )
      open.delete(event.message)
  }
  return open.size
}
