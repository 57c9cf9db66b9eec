import { answer, drop, allowNextRequest, isWaiting } from '../connection.ts'
import type { Broker } from '../state.ts'
import { API_BY_KEY } from '../wire/apis.ts'
import { applyImage } from './apply.ts'
import { createAsked } from './cluster.ts'
import { electMissing, fenceSilent, onIsr, onLeaving, onResign, register, registerSelf } from './controller.ts'
import { PRODUCER_ID_BLOCK } from './image.ts'
import type { Message, ReceivedMessage } from './messages.ts'
import { onDialResult, hangUp, decodePeerMessages, onPeerClosed, redial, sendToNode } from './peers.ts'
import {
  commitDraft,
  sendControllerHeartbeat,
  isController,
  joinQuorum,
  onLead,
  onLed,
  onResigning,
  onVote,
  onVoted,
  quorumTimer,
  resign,
  reviseImage,
  sendToController,
} from './quorum.ts'
import { followAgain, forgetFollower, onAppend, onAppended, onFollow, onTruncate } from './replication.ts'

/** Handles requests that another broker has forwarded, and answers to requests that this broker has forwarded. */
export interface ForwardHandlers {
  forwarded(broker: Broker, said: ReceivedMessage<'forward'>, frame: Uint8Array): void
  publish(broker: Broker, said: ReceivedMessage<'publish'>): void
  mark(broker: Broker, said: ReceivedMessage<'mark'>): void
  marked(broker: Broker, said: ReceivedMessage<'marked'>): void
}

export function startCluster(broker: Broker): void {
  joinQuorum(broker)
  if (isController(broker)) startController(broker)
}

/**
 * Starts the work of a new controller. Its first image, in which it registers itself, also commits everything before.
 */
function startController(broker: Broker): void {
  registerSelf(broker)
  electMissing(broker)
  sendControllerHeartbeat(broker)
}

/** SIGTERM: hands the partitions that this broker leads to others before it ends. */
export function leaveCluster(broker: Broker): void {
  if (broker.state.config.voters.length === 0) return
  if (!isController(broker)) return sendToController(broker, { kind: 'leaving' })
  onLeaving(broker, { kind: 'leaving', from: broker.state.config.nodeId })
  resign(broker)
}

export function receivePeerMessages(broker: Broker, fd: number, bytes: Uint8Array, hands: ForwardHandlers): void {
  for (const { message, records, first } of decodePeerMessages(broker, fd, bytes)) {
    // The connection is new, so data on the previous one may be lost.
    if (first) followAgain(broker, message.from)
    handlePeerMessage(broker, message, records, hands)
  }
}

function handlePeerMessage(
  broker: Broker,
  message: Message & { from: number },
  records: Uint8Array,
  hands: ForwardHandlers,
): void {
  const { quorum } = broker.state
  const { controller } = quorum
  switch (message.kind) {
    case 'vote':
      onVote(broker, message)
      break
    case 'voted':
      if (onVoted(broker, message)) startController(broker)
      break
    case 'lead':
      if (onLead(broker, message)) applied(broker)
      break
    case 'led':
      if (onLed(broker, message)) applied(broker)
      if (isController(broker)) register(broker, message.from, message.broker)
      break
    case 'leaving':
      onLeaving(broker, message)
      break
    case 'resigning':
      onResigning(broker, message)
      break
    case 'create':
      if (isController(broker)) createAsked(broker, message.topic, message.by)
      break
    case 'ids':
      if (isController(broker)) moreIds(broker, message.from)
      break
    case 'isr':
      onIsr(broker, message)
      break
    case 'resign':
      onResign(broker, message)
      break
    case 'redial':
      hangUp(broker, message.from)
      followAgain(broker, message.from)
      break
    case 'leading':
      followAgain(broker, message.from)
      break
    case 'follow':
      onFollow(broker, message)
      break
    case 'truncate':
      onTruncate(broker, message)
      break
    case 'append':
      onAppend(broker, message, records)
      break
    case 'appended':
      onAppended(broker, message)
      break
    case 'forward':
      hands.forwarded(broker, message, records)
      break
    case 'forwarded':
      onForwarded(broker, message, records)
      break
    case 'publish':
      hands.publish(broker, message)
      break
    case 'mark':
      hands.mark(broker, message)
      break
    case 'marked':
      hands.marked(broker, message)
  }
  if (quorum.controller !== controller) controllerChanged(broker)
}

function moreIds(broker: Broker, node: number): void {
  reviseImage(broker, (image) => {
    const known = image.brokers.get(node)
    if (known === undefined) return
    known.producerIds = image.producerIds
    image.producerIds += PRODUCER_ID_BLOCK
  })
}

/** Applies an agreed image, and answers the requests that waited for it. */
function applied(broker: Broker): void {
  const { state } = broker
  const before = state.peers.met
  applyImage(broker)
  state.peers.met = new Map(
    [...state.image.brokers.values()].map((broker) => [broker.id, broker.fenced ? -1 : broker.incarnation]),
  )
  for (const [id, incarnation] of state.peers.met) {
    // The broker has restarted, so the data in the old connection to it is outdated.
    if (incarnation >= 0 && before.has(id) && before.get(id) !== incarnation && id !== state.config.nodeId)
      renew(broker, id)
  }
  const { answers } = state.peers
  state.peers.answers = answers.filter(
    ({ term, version }) => term === state.image.term && version > state.image.version,
  )
  for (const { caller, body } of answers.filter((one) => !state.peers.answers.includes(one))) {
    if (isWaiting(broker, caller)) answer(broker, caller, API_BY_KEY.get(caller.key)!, body as never)
  }
}

function renew(broker: Broker, node: number): void {
  redial(broker, node)
  broker.state.peers.leading.push(node)
  followAgain(broker, node)
}

/**
 * Closes the connections of clients whose requests went to the previous controller. They get no answer and have to ask
 * again.
 */
function controllerChanged(broker: Broker): void {
  const { peers } = broker.state
  for (const fd of peers.forwards.values()) drop(broker, fd, 'close')
  peers.forwards = new Map()
  for (const { caller } of peers.answers) if (caller.via === undefined) drop(broker, caller.fd, 'close')
  peers.answers = []
}

function onForwarded(broker: Broker, said: ReceivedMessage<'forwarded'>, frame: Uint8Array): void {
  const { io, state } = broker
  const fd = state.peers.forwards.get(said.id)
  if (fd === undefined) return
  state.peers.forwards.delete(said.id)
  io.send(fd, frame)
  allowNextRequest(broker, fd)
}

export function clusterTimer(broker: Broker): void {
  const { quorum } = broker.state
  const { controller } = quorum
  if (quorumTimer(broker)) fenceSilent(broker)
  if (quorum.controller !== controller) controllerChanged(broker)
}

export function onNodeConnected(broker: Broker, fd: number, ok: boolean): void {
  const node = onDialResult(broker, fd, ok)
  if (node !== undefined) followAgain(broker, node)
}

export function onNodeDisconnected(broker: Broker, fd: number): void {
  const node = onPeerClosed(broker, fd)
  if (node === undefined || node < 0) return
  forgetFollower(broker, node)
  followAgain(broker, node)
}

/**
 * Finishes a step: handles this broker's messages to itself, applies an image that they make agreed, and tells
 * followers of new leaders.
 */
export function settleCluster(broker: Broker, hands: ForwardHandlers): void {
  const { peers, quorum, config } = broker.state
  while (peers.own.length > 0 || quorum.revised || peers.leading.length > 0) {
    for (const message of peers.own.splice(0))
      handlePeerMessage(broker, { ...message, from: config.nodeId }, NOTHING, hands)
    if (quorum.revised && commitDraft(broker)) applied(broker)
    for (const node of new Set(peers.leading.splice(0))) sendToNode(broker, node, { kind: 'leading' })
  }
}
const NOTHING = new Uint8Array(0)
