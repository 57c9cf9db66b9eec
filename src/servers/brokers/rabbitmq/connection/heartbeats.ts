import { SECOND } from '../../../../lib/time.ts'
import { emitConnectionError } from '../../../message-broker.ts'
import type { Broker, Connection } from '../state.ts'
import { heartbeatFrame } from '../wire/frames.ts'
import { drop } from './connection.ts'
import { sendBytes } from './send.ts'

/** Starts two timers with intervals of their own: one sends heartbeats, the other checks for the client's. */
export function startHeartbeats(broker: Broker, connection: Connection): void {
  if (connection.heartbeat === 0) return
  nextBeat(broker, connection)
  nextListen(broker, connection)
}

function nextBeat({ io }: Broker, connection: Connection): void {
  connection.timers.beat = io.at(io.now + Math.floor(connection.heartbeat * 500) * 1e6, { beat: connection.fd })
}

function nextListen({ io }: Broker, connection: Connection): void {
  connection.timers.listen = io.at(io.now + connection.heartbeat * SECOND, { listen: connection.fd })
}

/** Sends a heartbeat if nothing else was sent since the last check. */
export function sendHeartbeat(broker: Broker, connection: Connection): void {
  if (connection.sent === connection.sentThen || connection.sentThen === 0)
    sendBytes(broker, connection, heartbeatFrame())
  connection.sentThen = connection.sent
  nextBeat(broker, connection)
}

/**
 * Closes the connection of a client that was silent for two checks in a row. Blocked connections are not checked,
 * because the server does not read from them.
 */
export function checkMissedHeartbeats(broker: Broker, connection: Connection): void {
  const { io } = broker
  if (connection.blocked || connection.received !== connection.receivedThen) connection.silent = 0
  else if (++connection.silent > 1) {
    io.log(
      `[error] closing AMQP connection (${io.peer(connection.fd)}): missed heartbeats from client, timeout: ${connection.heartbeat}s`,
    )
    emitConnectionError(
      io,
      'rabbitmq',
      connection.fd,
      'HEARTBEAT',
      `missed heartbeats from client, timeout: ${connection.heartbeat}s`,
    )
    return drop(broker, connection, 'close')
  }
  connection.receivedThen = connection.received
  nextListen(broker, connection)
}
