import type { Broker, Message, Queue, QueuedMessage } from '../state.ts'
import { msToNs } from '../../../../lib/time.ts'

/**
 * [F32] Whether a fault fills this queue, or all queues to which the named exchange routes. Publishes are refused as
 * with x-overflow=reject-publish.
 */
export function fullQueue({ io }: Broker, queue: Queue, message: Message): boolean {
  const fault = io
    .faults('full_queue')
    .find(
      ({ spec }) => spec.channel !== undefined && (spec.channel === queue.name || spec.channel === message.exchange),
    )
  if (fault !== undefined) io.hit(fault.id, `no room in ${queue.name}`)
  return fault !== undefined
}

/** [F32] Whether a fault without a channel makes the node's memory low, which blocks connections that publish. */
export function memoryIsShort({ io, state }: Broker, fd: number): boolean {
  if (state.config.settings.vm_memory_high_watermark === 0) return true
  const fault = io.faults('full_queue').find(({ spec }) => spec.channel === undefined)
  if (fault !== undefined) io.hit(fault.id, 'publishers are blocked', fd)
  return fault !== undefined
}

/** The delay of a redelivery, unless the fault sets one. */
const DELAY_MS = 1000

/** [F29] Schedules another delivery of an acknowledged message, as if the acknowledgement had been lost. */
export function redeliverSometimes({ io }: Broker, queue: Queue, stored: QueuedMessage): void {
  if (stored.attempts !== 1) return
  for (const fault of io.faults('redelivery')) {
    const { spec } = fault
    if (spec.channel !== undefined && spec.channel !== queue.name && spec.channel !== stored.message.exchange) continue
    if (
      (spec.queue ?? queue.name) !== queue.name ||
      !io.strikes(fault, `#${stored.message.number} of ${queue.name} is delivered once more`)
    )
      continue
    io.at(io.now + msToNs(spec.delay ?? DELAY_MS), { redeliver: queue.name, stored })
  }
}
