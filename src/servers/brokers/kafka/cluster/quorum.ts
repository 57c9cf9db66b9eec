import { msToNs, type Ns } from '../../../../lib/time.ts'
import { getConfigNumber } from '../config.ts'
import type { Broker, Caller, Quorum } from '../state.ts'
import { isNewer, newImage, serializeImage, deserializeImage, type Image } from './image.ts'
import type { PackedImage, ReceivedMessage, Version, Message } from './messages.ts'
import { redial, sendToNode, sendToSelf } from './peers.ts'

export const newQuorum = (): Quorum => ({
  term: 0,
  votedFor: -1,
  draft: newImage(),
  role: 'follower',
  controller: -1,
  votes: [],
  heardAt: -1,
  timer: null,
  nodes: new Map(),
  since: 0,
  revised: false,
})

/** Interval of the controller's heartbeats, which keep other nodes from becoming candidates. */
const BEAT: Ns = msToNs(500)
/** A connection without an answer for this long counts as dead. */
const SILENCE: Ns = msToNs(2000)

const idsOf = ({ state }: Broker): number[] =>
  state.config.voters.length === 0 ? [state.config.nodeId] : state.config.voters.map((voter) => voter.id)
const others = (broker: Broker): number[] => idsOf(broker).filter((id) => id !== broker.state.config.nodeId)
const isMajority = (broker: Broker, count: number): boolean => count * 2 > idsOf(broker).length

export const isClustered = (broker: Broker): boolean => idsOf(broker).length > 1
export const isController = ({ state }: Broker): boolean => state.quorum.role === 'controller'

/**
 * Starts a node. A single node becomes controller at once. When a cluster starts for the first time, the voter with the
 * lowest id becomes a candidate at once, which saves time.
 */
export function joinQuorum(broker: Broker): void {
  const { quorum, config } = broker.state
  const everybody = idsOf(broker)
  if (everybody.length === 1) return takeOver(broker, quorum.term + 1)
  if (quorum.term === 0 && Math.min(...everybody) === config.nodeId) stand(broker, false)
  else arm(broker)
}

/**
 * Sets the election timer. If no controller is heard before it ends, this node becomes a candidate. The times are
 * random, so that two nodes rarely do so at once.
 */
function arm(broker: Broker): void {
  const { io, state } = broker
  const timeout =
    getConfigNumber(state.config, 'controller.quorum.fetch.timeout.ms') +
    io.dice() * getConfigNumber(state.config, 'controller.quorum.election.timeout.ms')
  setTimer(broker, msToNs(Math.round(timeout)))
}

function setTimer({ io, state }: Broker, ns: Ns): void {
  const { quorum } = state
  if (quorum.timer !== null) io.cancel(quorum.timer)
  quorum.timer = io.at(io.now + ns, { quorum: true })
}

const lastOf = ({ term, version }: Image): Version => ({ term, version })

function stand(broker: Broker, trial: boolean): void {
  const { quorum, config } = broker.state
  quorum.role = 'candidate'
  quorum.controller = -1
  quorum.votes = [config.nodeId]
  if (!trial) {
    quorum.term++
    quorum.votedFor = config.nodeId
  }
  const term = trial ? quorum.term + 1 : quorum.term
  for (const node of others(broker)) {
    if (trial) redial(broker, node)
    sendToNode(broker, node, { kind: 'vote', term, last: lastOf(quorum.draft), trial })
  }
  arm(broker)
}

export function onVote(broker: Broker, said: ReceivedMessage<'vote'>): void {
  const { io, state } = broker
  const { quorum } = state
  const timeout = msToNs(getConfigNumber(state.config, 'controller.quorum.fetch.timeout.ms'))
  // A node that hears a controller does not vote for another.
  const content = quorum.role === 'controller' || (quorum.controller >= 0 && io.now - quorum.heardAt < timeout)
  const behind = isNewer(lastOf(quorum.draft), said.last)
  if (said.trial) {
    sendToNode(broker, said.from, {
      kind: 'voted',
      term: said.term,
      granted: !content && !behind && said.term > quorum.term,
      trial: true,
    })
    return
  }
  if (said.term > quorum.term) follow(broker, said.term, -1)
  const granted = said.term === quorum.term && !behind && (quorum.votedFor < 0 || quorum.votedFor === said.from)
  if (granted) {
    quorum.votedFor = said.from
    arm(broker)
  }
  sendToNode(broker, said.from, { kind: 'voted', term: quorum.term, granted, trial: false })
}

export function onVoted(broker: Broker, said: ReceivedMessage<'voted'>): boolean {
  const { quorum } = broker.state
  if (!said.trial && said.term > quorum.term) follow(broker, said.term, -1)
  if (quorum.role !== 'candidate' || !said.granted || said.term !== quorum.term + (said.trial ? 1 : 0)) return false
  if (!quorum.votes.includes(said.from)) quorum.votes.push(said.from)
  if (!isMajority(broker, quorum.votes.length)) return false
  if (said.trial) {
    stand(broker, false)
    return false
  }
  takeOver(broker, quorum.term)
  return true
}

/**
 * Makes this node the controller. It has to publish an image of its own term first; once that is agreed on, so is
 * everything before.
 */
function takeOver(broker: Broker, term: number): void {
  const { io, state } = broker
  const { quorum, config } = state
  Object.assign(quorum, {
    term,
    votedFor: config.nodeId,
    role: 'controller',
    controller: config.nodeId,
    nodes: new Map(),
    since: io.now,
    heardAt: io.now,
  })
  io.log(`INFO [QuorumController id=${config.nodeId}] Becoming the active controller at epoch ${term}`)
}

function follow(broker: Broker, term: number, controller: number): void {
  const { quorum } = broker.state
  if (term > quorum.term) quorum.votedFor = -1
  Object.assign(quorum, { term, controller, role: 'follower' })
  if (controller < 0) arm(broker)
}

/**
 * Makes the next version of the image. It takes effect only once a majority has it; a single node is its own majority.
 */
export function reviseImage(broker: Broker, change: (image: Image) => void): Version {
  const { quorum, image } = broker.state
  const alone = idsOf(broker).length === 1
  const draft = alone ? image : structuredClone(quorum.draft)
  change(draft)
  draft.term = quorum.term
  draft.version++
  quorum.draft = draft
  quorum.revised = true
  if (!alone) for (const node of others(broker)) lead(broker, node)
  return lastOf(draft)
}

function lead(broker: Broker, node: number): void {
  const { quorum, image } = broker.state
  const has = quorum.nodes.get(node)?.has
  const upToDate = has !== undefined && has.term === quorum.draft.term && has.version === quorum.draft.version
  sendToNode(broker, node, {
    kind: 'lead',
    term: quorum.term,
    agreed: lastOf(image),
    image: upToDate ? null : serializeImage(quorum.draft),
  })
}

/** Handles a controller's heartbeat. Returns true if a newer image is agreed on. */
export function onLead(broker: Broker, said: ReceivedMessage<'lead'>): boolean {
  const { io, state } = broker
  const { quorum, config } = state
  if (said.term >= quorum.term) {
    if (said.term > quorum.term || quorum.controller !== said.from || quorum.role !== 'follower')
      follow(broker, said.term, said.from)
    quorum.heardAt = io.now
    arm(broker)
    if (said.image !== null) {
      const draft = deserializeImage(said.image as PackedImage)
      if (!isNewer(quorum.draft, draft) || draft.term === said.term) quorum.draft = draft
    }
  }
  sendToNode(broker, said.from, {
    kind: 'led',
    term: quorum.term,
    has: lastOf(quorum.draft),
    broker: { listeners: config.listeners, incarnation: state.incarnation },
  })
  if (said.term < quorum.term || isNewer(said.agreed, quorum.draft) || !isNewer(quorum.draft, state.image)) return false
  if (isNewer(quorum.draft, said.agreed)) return false
  state.image = quorum.draft
  return true
}

/** Handles a node's answer to the heartbeat. Returns true if a majority now has the draft. */
export function onLed(broker: Broker, said: ReceivedMessage<'led'>): boolean {
  const { io, state } = broker
  const { quorum } = state
  if (said.term > quorum.term) {
    follow(broker, said.term, -1)
    return false
  }
  if (quorum.role !== 'controller') return false
  quorum.nodes.set(said.from, { has: said.has, at: io.now })
  return commitDraft(broker)
}

/** Makes the draft the agreed image if a majority has it. Returns true if it is newly agreed on. */
export function commitDraft(broker: Broker): boolean {
  const { state } = broker
  const { quorum } = state
  quorum.revised = false
  const { draft } = quorum
  const having = others(broker).filter((node) => {
    const has = quorum.nodes.get(node)?.has
    return has?.term === draft.term && has.version === draft.version
  })
  if (quorum.role !== 'controller' || !isMajority(broker, having.length + 1) || draft.term !== quorum.term) return false
  // A single node changes the agreed image itself, so its draft is never newer.
  if (isClustered(broker) && !isNewer(draft, state.image)) return false
  state.image = draft
  for (const node of others(broker)) lead(broker, node)
  return true
}

/**
 * Handles the timer. A controller sends its heartbeat, or steps down if no majority answers; any other node becomes a
 * candidate. Returns true for a controller that stays.
 */
export function quorumTimer(broker: Broker): boolean {
  const { io, state } = broker
  const { quorum } = state
  quorum.timer = null
  if (quorum.role !== 'controller') {
    stand(broker, true)
    return false
  }
  const timeout = msToNs(getConfigNumber(state.config, 'controller.quorum.fetch.timeout.ms') * 1.5)
  const hearing = others(broker).filter((node) => io.now - (quorum.nodes.get(node)?.at ?? quorum.since) < timeout)
  if (!isMajority(broker, hearing.length + 1)) {
    io.log(`WARN [QuorumController id=${state.config.nodeId}] Resigning: no majority of the voters was heard of`)
    follow(broker, quorum.term, -1)
    return false
  }
  sendControllerHeartbeat(broker)
  return true
}

/** Sends the controller's heartbeat and schedules the next. A single node has nobody to send it to. */
export function sendControllerHeartbeat(broker: Broker): void {
  const nodes = others(broker)
  if (nodes.length === 0) return
  const { io, state } = broker
  for (const node of nodes) {
    if (io.now - Math.max(state.quorum.nodes.get(node)?.at ?? 0, state.quorum.since) >= SILENCE) redial(broker, node)
    lead(broker, node)
  }
  setTimer(broker, BEAT)
}

/** Returns an answer at once if the draft is agreed on. Otherwise parks it until then. */
export function answerAgreed<T>({ state }: Broker, caller: Caller, body: T): T | null {
  const { draft, revised } = state.quorum
  if (draft === state.image && !revised) return body
  const { term, version } = draft
  state.peers.answers.push({ caller, body, term, version })
  return null
}

/** Announces the shutdown of this controller, so that the others need not wait for a timeout. */
export function resign(broker: Broker): void {
  for (const node of others(broker)) sendToNode(broker, node, { kind: 'resigning' })
}

/**
 * Handles the shutdown of the controller. The remaining voter with the lowest id becomes a candidate at once; the
 * others may vote for it.
 */
export function onResigning(broker: Broker, { from }: ReceivedMessage<'resigning'>): void {
  const { quorum, config } = broker.state
  if (quorum.controller !== from) return
  quorum.controller = -1
  if (config.nodeId === Math.min(...idsOf(broker).filter((id) => id !== from))) stand(broker, false)
  else arm(broker)
}

/**
 * Sends a message to the controller, on whichever node that is. If there is none at the moment, the message is lost.
 */
export function sendToController(broker: Broker, message: Message): void {
  const { controller } = broker.state.quorum
  if (isController(broker)) sendToSelf(broker, message)
  else if (controller >= 0) sendToNode(broker, controller, message)
}
