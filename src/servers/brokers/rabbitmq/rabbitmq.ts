import type { MessageBroker } from '../../message-broker.ts'
import { publishManually, replayManually } from './manual-commands.ts'
import { checkAckTimeout } from './channel/ack-timeout.ts'
import { flushAll } from './channel/flush.ts'
import { readAccount, readConfig } from './config.ts'
import { drop, failConnection, removeConnection, onClientConnected } from './connection/connection.ts'
import { sendHeartbeat, checkMissedHeartbeats } from './connection/heartbeats.ts'
import { onClientData } from './connection/input.ts'
import { fromDisk, logRecovery, toDisk, type Disk } from './disk.ts'
import { createDefaultExchanges } from './exchange/exchanges.ts'
import { elect, faultBegins, faultEnds, redeliver } from './faults/faults.ts'
import { unblock } from './queue/consumers.ts'
import { onTtlTimer } from './queue/dispatch.ts'
import { onQueueExpired } from './queue/removal.ts'
import type { Broker, Connection, Rabbit, QueuedMessage } from './state.ts'
import { AmqpError } from './wire/errors.ts'

/** The purposes of the node's timers. */
type Due =
  | { handshake: number }
  | { beat: number }
  | { listen: number }
  | { end: number }
  | { tick: [number, number] }
  | { ttl: string }
  | { expire: string }
  | { elect: string }
  | { redeliver: string; stored: QueuedMessage }

/** RabbitMQ, one node with one virtual host, speaking AMQP 0-9-1. */
export const rabbitmq: MessageBroker<Rabbit> = {
  system: 'rabbitmq',

  start(io, spec, disk) {
    const config = readConfig(spec)
    const state: Rabbit = {
      config,
      connections: new Map(),
      replies: new Map(),
      dead: [],
      speaking: [],
      told: [],
      ...(disk === undefined
        ? { account: readAccount(spec), exchanges: createDefaultExchanges(), queues: new Map(), messages: 0 }
        : fromDisk(disk as Disk)),
    }
    io.listen(config.port)
    if (disk !== undefined) logRecovery({ io, state }, disk as Disk)
    io.log('[info] Server startup complete; 0 plugins started.')
    return state
  },

  opened(io, state, fd) {
    onClientConnected({ io, state }, fd)
  },
  data(io, state, fd, bytes) {
    onClientData({ io, state }, fd, bytes)
  },
  closed(io, state, fd) {
    withConnection({ io, state }, fd, removeConnection)
    flushAll({ io, state })
  },
  drained(io, state, fd) {
    withConnection({ io, state }, fd, (broker, connection) => {
      for (const channel of connection.channels.values()) unblock(broker, channel)
      flushAll(broker)
    })
  },

  timer(io, state, what) {
    due({ io, state }, what as Due)
    flushAll({ io, state })
  },

  publish(io, state, message) {
    publishManually({ io, state }, message)
    flushAll({ io, state })
  },
  replay(io, state, from) {
    replayManually({ io, state }, from)
    flushAll({ io, state })
  },
  fault(io, state, id, spec) {
    faultBegins({ io, state }, id, spec)
    flushAll({ io, state })
  },
  faultOver(io, state, _id, spec) {
    faultEnds({ io, state }, spec)
  },

  stopping(io, state) {
    for (const connection of [...state.connections.values()]) {
      failConnection(
        { io, state },
        connection,
        new AmqpError('connection_forced', `broker forced connection closure with reason 'shutdown'`),
      )
    }
  },
  disk: toDisk,
}

function withConnection(broker: Broker, fd: number, act: (broker: Broker, connection: Connection) => void): void {
  const connection = broker.state.connections.get(fd)
  if (connection !== undefined) act(broker, connection)
}

function due(broker: Broker, what: Due): void {
  if ('beat' in what) withConnection(broker, what.beat, sendHeartbeat)
  else if ('listen' in what) withConnection(broker, what.listen, checkMissedHeartbeats)
  else if ('handshake' in what)
    withConnection(broker, what.handshake, (_broker, connection) => drop(broker, connection, 'close'))
  else if ('end' in what) withConnection(broker, what.end, (_broker, connection) => drop(broker, connection, 'close'))
  else if ('tick' in what) checkAckTimeout(broker, ...what.tick)
  else if ('ttl' in what) onTtlTimer(broker, what.ttl)
  else if ('expire' in what) onQueueExpired(broker, what.expire)
  else if ('elect' in what) elect(broker, what.elect)
  else redeliver(broker, what.redeliver, what.stored)
}
