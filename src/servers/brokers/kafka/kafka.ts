import type { MessageBroker } from '../../message-broker.ts'
import { publishManually, replayManually } from './manual-commands.ts'
import { acksTimedOut, forgetAcks, checkPendingAcks } from './cluster/acks.ts'
import { electAfter } from './cluster/controller.ts'
import {
  clusterTimer,
  receivePeerMessages,
  leaveCluster,
  onNodeConnected,
  onNodeDisconnected,
  settleCluster,
  startCluster,
  type ForwardHandlers,
} from './cluster/peer-messages.ts'
import { isPeer, newPeers, acceptPeer } from './cluster/peers.ts'
import { newImage } from './cluster/image.ts'
import { newQuorum } from './cluster/quorum.ts'
import { checkLag } from './cluster/replication.ts'
import { checkConfig, getClusterId, readConfig } from './config.ts'
import { removeClient, allowNextRequest, onClientConnected, pump, onClientData } from './connection.ts'
import { fetchTimedOut, forgetFetches, wake } from './data/fetch.ts'
import { recover, toDisk, type Disk } from './disk.ts'
import { faultBegins, rebalance } from './faults/faults.ts'
import { redeliver } from './faults/redelivery.ts'
import { onPendingMemberTimeout, onSessionTimeout } from './group/membership.ts'
import { onJoinTimeout, onSyncTimeout } from './group/rebalance.ts'
import { armCleaning, clean } from './log/cleaning.ts'
import { handleForwarded, handleFrame } from './routes.ts'
import type { Broker, Kafka } from './state.ts'
import { transactionTimedOut } from './txn/end.ts'
import { onMarkerRequest, onMarkersWritten, retryTxnMarkers } from './txn/markers.ts'
import type { BusMessage } from '../../../contract/bus.ts'

/** The purposes of the broker's timers. */
type Due =
  | { fetch: number }
  | { acks: number }
  | { session: [string, string] }
  | { pending: [string, string] }
  | { joining: string }
  | { syncing: string }
  | { transaction: string }
  | { marks: string }
  | { clean: true }
  | { elect: [string, number, number] }
  | { rebalance: string }
  | { redeliver: [string, string, number, number] }
  | { quorum: true }
  | { lag: true }
  | { publish: [BusMessage, string | null] }

const HANDS: ForwardHandlers = {
  forwarded: handleForwarded,
  publish: (broker, { message }) => publishManually(broker, message),
  mark: onMarkerRequest,
  marked: onMarkersWritten,
}

/**
 * Apache Kafka 4.0 in KRaft mode: a broker that is also a controller, alone or as one of several (docs/contributing/DECISIONS.md).
 */
export const kafka: MessageBroker<Kafka> = {
  system: 'kafka',

  start(io, spec, disk) {
    const config = readConfig(spec)
    checkConfig(config)
    const found = disk as Disk | undefined
    const state: Kafka = {
      config,
      clients: new Map(),
      fetches: new Map(),
      acks: new Map(),
      nextParked: 1,
      ready: [],
      grown: new Set(),
      gone: [],
      up: false,
      cleanAt: 0,
      told: [],
      peers: newPeers(config.voters),
      incarnation: new DataView(io.random(4).buffer).getUint32(0),
      ...(found ?? {
        clusterId: getClusterId(spec),
        topics: new Map(),
        groups: new Map(),
        transactions: new Map(),
        image: newImage(),
        quorum: newQuorum(),
        producerIds: { next: 0, end: 0 },
        messages: config.firstMessage,
      }),
    }
    const broker: Broker = { io, state }
    // The image's own port comes first, because the lab takes it as the sign that the broker is ready.
    for (const { listens } of config.listeners.toSorted(
      (a, b) => Number(b.listens === 9092) - Number(a.listens === 9092),
    ))
      io.listen(listens)
    if (config.voters.length > 0) io.listen(config.controllerPort)
    if (found !== undefined) recover(broker)
    startCluster(broker)
    settle(broker)
    armCleaning(broker)
    io.log(`INFO [KafkaRaftServer nodeId=${config.nodeId}] Kafka Server started (kafka.server.KafkaRaftServer)`)
    return state
  },

  opened(io, state, fd, port) {
    if (state.config.voters.length > 0 && port === state.config.controllerPort) acceptPeer({ io, state }, fd)
    else onClientConnected({ io, state }, fd)
  },
  data(io, state, fd, bytes) {
    const broker = { io, state }
    if (state.peers.into.has(fd)) receivePeerMessages(broker, fd, bytes, HANDS)
    else onClientData(broker, fd, bytes)
    settle(broker)
  },
  closed(io, state, fd) {
    const broker = { io, state }
    if (isPeer(broker, fd)) onNodeDisconnected(broker, fd)
    else removeClient(broker, fd)
    settle(broker)
  },
  connected(io, state, fd, ok) {
    const broker = { io, state }
    onNodeConnected(broker, fd, ok)
    settle(broker)
  },
  drained(io, state, fd) {
    allowNextRequest({ io, state }, fd)
    settle({ io, state })
  },

  timer(io, state, what) {
    due({ io, state }, what as Due)
    settle({ io, state })
  },

  publish(io, state, message) {
    publishManually({ io, state }, message)
    settle({ io, state })
  },
  replay(io, state, from) {
    replayManually({ io, state }, from)
    settle({ io, state })
  },
  fault(io, state, id, spec) {
    faultBegins({ io, state }, id, spec)
    settle({ io, state })
  },
  stopping(io, state) {
    leaveCluster({ io, state })
  },
  disk: (state) => toDisk(state),
}

function due(broker: Broker, what: Due): void {
  const { groups } = broker.state
  if ('fetch' in what) fetchTimedOut(broker, what.fetch)
  else if ('acks' in what) acksTimedOut(broker, what.acks)
  else if ('session' in what) onSessionTimeout(broker, ...what.session)
  else if ('pending' in what) onPendingMemberTimeout(broker, ...what.pending)
  else if ('joining' in what) onJoinTimeout(broker, groups.get(what.joining)!)
  else if ('syncing' in what) onSyncTimeout(broker, groups.get(what.syncing)!)
  else if ('transaction' in what) transactionTimedOut(broker, what.transaction)
  else if ('marks' in what) retryTxnMarkers(broker, what.marks)
  else if ('clean' in what) clean(broker)
  else if ('elect' in what) electAfter(broker, ...what.elect)
  else if ('rebalance' in what) rebalance(broker, what.rebalance)
  else if ('quorum' in what) clusterTimer(broker)
  else if ('lag' in what) checkLag(broker)
  else if ('publish' in what) publishManually(broker, what.publish[0], what.publish[1] ?? undefined, true)
  else redeliver(broker, ...what.redeliver)
}

/** Finishes a step: handles the consequences of what it did, until there are no more. */
function settle(broker: Broker): void {
  const { state } = broker
  for (;;) {
    settleCluster(broker, HANDS)
    for (const fd of state.gone.splice(0)) {
      forgetFetches(broker, fd)
      forgetAcks(broker, fd)
    }
    for (const partition of state.grown) {
      state.grown.delete(partition)
      checkPendingAcks(broker, partition)
      wake(broker, partition)
    }
    pump(broker, handleFrame)
    const { own, leading } = state.peers
    if (
      own.length === 0 &&
      leading.length === 0 &&
      !state.quorum.revised &&
      state.grown.size === 0 &&
      state.gone.length === 0
    )
      return
  }
}
