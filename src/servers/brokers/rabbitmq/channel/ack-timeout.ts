import { msToNs } from '../../../../lib/time.ts'
import type { Broker } from '../state.ts'
import { AmqpError } from '../wire/errors.ts'
import { failChannel } from './close.ts'
import { armAckTimeout } from './arm-ack-timeout.ts'

/**
 * Handles the timer that `armAckTimeout` has set. A delivery that was unacknowledged for too long closes its channel.
 */
export function checkAckTimeout(broker: Broker, fd: number, number: number): void {
  const { io, state } = broker
  const channel = state.connections.get(fd)?.channels.get(number)
  if (channel === undefined) return
  channel.tick = null
  const timeout = state.config.settings.consumer_timeout
  const [oldest] = channel.unacked.values()
  if (oldest === undefined || io.now - oldest.at <= msToNs(timeout)) return armAckTimeout(broker, channel)
  failChannel(
    broker,
    channel,
    new AmqpError(
      'precondition_failed',
      `delivery acknowledgement on channel ${number} timed out. Timeout value used: ${timeout} ms. This timeout value can be configured, see consumers doc guide to learn more`,
    ),
  )
}
