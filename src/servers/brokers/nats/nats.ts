import type { MessageBroker } from '../../message-broker.ts'
import { publishManually, replayManually } from './manual-commands.ts'
import { readConfig, VERSION } from './config.ts'
import { inactiveDue } from './consumer/delete.ts'
import { heartbeatDue } from './consumer/flow-control.ts'
import { deliverNext } from './consumer/deliver-next.ts'
import { checkPending } from './consumer/pending.ts'
import { expireWaiting, releaseWaiting, buildPendingHeaders } from './consumer/pull.ts'
import { markReady } from './consumer/consumer.ts'
import { authTimedOut, onClientConnected, onClientData } from './core/connection.ts'
import { forgetClient, flush, flushAll, writeTimedOut } from './core/client.ts'
import { pingDue } from './core/pings.ts'
import { publish } from './core/publish.ts'
import { fromDisk, recover, toDisk, type Disk } from './disk.ts'
import { elect, faultBegins } from './faults.ts'
import { consumerAt, type Broker, type Nats } from './state.ts'
import { expire } from './stream/retention.ts'

type OfConsumer = [stream: string, consumer: string]
/** The purposes of the server's timers. */
type Due =
  | { auth: number }
  | { ping: number }
  | { write: number }
  | { age: string }
  | { elect: string }
  | { pending: OfConsumer }
  | { waiting: OfConsumer }
  | { beat: OfConsumer }
  | { inactive: OfConsumer }
  | { ready: OfConsumer }

/** nats-server 2.11 with JetStream, one server without a cluster. */
export const nats: MessageBroker<Nats> = {
  system: 'nats',

  start(io, spec, disk) {
    const config = readConfig(spec)
    const found = config.jetstream ? (disk as Disk | undefined) : undefined
    const state: Nats = {
      config,
      serverId: serverId(io.random(55)),
      clients: new Map(),
      nextClient: 1,
      subs: new Map(),
      nextSub: 1,
      interest: { literal: new Map(), wild: [] },
      streams: fromDisk(found),
      api: { total: 0, errors: 0 },
      messages: found?.messages ?? 0,
      dirty: [],
      ready: [],
      queued: [],
      told: [],
    }
    io.listen(config.port)
    recover({ io, state })
    for (const line of [
      'Starting nats-server',
      `  Version:  ${VERSION}`,
      ...(config.jetstream ? ['Starting JetStream'] : []),
      `Listening for client connections on 0.0.0.0:${config.port}`,
      'Server is ready',
    ])
      io.log(`[1] [INF] ${line}`)
    return state
  },

  opened: (io, state, fd) => settle({ io, state }, (broker) => onClientConnected(broker, fd)),
  data: (io, state, fd, bytes) => settle({ io, state }, (broker) => onClientData(broker, fd, bytes)),
  closed: (io, state, fd) => settle({ io, state }, (broker) => forgetClient(broker, fd)),
  drained: (io, state, fd) => settle({ io, state }, (broker) => flush(broker, fd)),
  timer: (io, state, what) => settle({ io, state }, (broker) => due(broker, what as Due)),
  publish: (io, state, message) => settle({ io, state }, (broker) => publishManually(broker, message)),
  replay: (io, state, from) => settle({ io, state }, (broker) => replayManually(broker, from)),
  fault: (io, state, id, spec) => settle({ io, state }, (broker) => faultBegins(broker, id, spec)),
  stopping: (io, state) => settle({ io, state }, shutDown),
  disk: (state) => toDisk(state),
}

/**
 * Runs `act` and its consequences: consumers deliver what they can, the server publishes its own messages, and all
 * output is sent.
 */
function settle(broker: Broker, act: (broker: Broker) => void): void {
  act(broker)
  const { ready, queued } = broker.state
  while (ready.length > 0 || queued.length > 0) {
    const next = ready.shift()
    if (next !== undefined) ofConsumer(broker, next, deliverNext)
    else publish(broker, queued.shift()!)
  }
  flushAll(broker)
}

/** Ends the requests that wait for messages, before the server shuts down. */
function shutDown(broker: Broker): void {
  for (const { consumers } of broker.state.streams.values())
    for (const consumer of consumers.values())
      releaseWaiting(broker, consumer, '409 Server Shutdown', buildPendingHeaders)
}

function ofConsumer(
  broker: Broker,
  [stream, name]: OfConsumer,
  act: (broker: Broker, ...found: [Parameters<typeof deliverNext>[1], Parameters<typeof deliverNext>[2]]) => void,
): void {
  const found = consumerAt(broker.state, stream, name)
  if (found !== undefined) act(broker, found.stream, found.consumer)
}

function due(broker: Broker, what: Due): void {
  const stream = broker.state.streams.get('age' in what ? what.age : 'elect' in what ? what.elect : '')
  if ('auth' in what) authTimedOut(broker, what.auth)
  else if ('ping' in what) pingDue(broker, what.ping)
  else if ('write' in what) writeTimedOut(broker, what.write)
  else if ('age' in what) stream && expire(broker, stream)
  else if ('elect' in what) stream && elect(broker, stream)
  else if ('pending' in what) ofConsumer(broker, what.pending, checkPending)
  else if ('waiting' in what) ofConsumer(broker, what.waiting, waitingDue)
  else if ('beat' in what) ofConsumer(broker, what.beat, heartbeatDue)
  else if ('inactive' in what) ofConsumer(broker, what.inactive, inactiveDue)
  else ofConsumer(broker, what.ready, markReady)
}

const waitingDue: typeof deliverNext = (broker, stream, consumer) => {
  consumer.waitTimer = null
  expireWaiting(broker, stream, consumer, true)
}

/** An id like the real server's: a public key in base32 that begins with N. */
const serverId = (bytes: Uint8Array): string =>
  `N${[...bytes].map((byte) => 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'[byte % 32]).join('')}`
