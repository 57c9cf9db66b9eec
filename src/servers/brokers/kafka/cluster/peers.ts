import { msToNs } from '../../../../lib/time.ts'
import { newFrames, nextFrame, appendChunk } from '../wire/frames.ts'
import { Writer } from '../wire/writer.ts'
import type { Broker, Peers } from '../state.ts'
import type { Message } from './messages.ts'

/** Sends a message to this same node, which handles it before the step ends. */
export const sendToSelf = ({ state }: Broker, message: Message): void => {
  state.peers.own.push(message)
}

export const newPeers = (voters: { id: number; host: string; port: number }[]): Peers => ({
  places: new Map(voters.map(({ id, host, port }) => [id, { host, port }])),
  out: new Map(),
  into: new Map(),
  own: [],
  leading: [],
  forwards: new Map(),
  answers: [],
  met: new Map(),
  lagCheckAt: 0,
})

/** How long to wait for a connection before trying another. */
const CONNECT_TIMEOUT = msToNs(2000)

const encoder = new TextEncoder()
const decoder = new TextDecoder()

export function sendToNode(broker: Broker, node: number, message: Message, records?: Uint8Array): void {
  const { io, state } = broker
  const frame = framed({ ...message, from: state.config.nodeId }, records)
  const out = state.peers.out.get(node)
  if (out?.open) io.send(out.fd, frame)
  else if (out !== undefined && io.now - out.since < CONNECT_TIMEOUT) out.queue.push(frame)
  else {
    hangUp(broker, node)
    const place = state.peers.places.get(node)
    if (place !== undefined)
      state.peers.out.set(node, { fd: io.connect(place.host, place.port), open: false, since: io.now, queue: [frame] })
  }
}

/** Drops the connection to a node, with all data in it. The next message opens a new one. */
export function hangUp({ io, state }: Broker, node: number): void {
  const out = state.peers.out.get(node)
  if (out === undefined) return
  io.abort(out.fd)
  state.peers.out.delete(node)
}

/**
 * Opens a new connection to a node that was silent for long. TCP may take minutes to retransmit lost packets; a new
 * connection works at once.
 */
export function redial(broker: Broker, node: number): void {
  hangUp(broker, node)
  sendToNode(broker, node, { kind: 'redial' })
}

function framed(message: object, records: Uint8Array = NOTHING): Uint8Array<ArrayBuffer> {
  const text = encoder.encode(JSON.stringify(message))
  const writer = new Writer(text.length + records.length + 8)
  writer.int32(4 + text.length + records.length)
  writer.int32(text.length)
  writer.raw(text)
  writer.raw(records)
  return writer.done()
}
const NOTHING = new Uint8Array(0)

/**
 * Handles the result of opening a connection. Returns the node at the other end if the connection is one between nodes.
 */
export function onDialResult({ io, state }: Broker, fd: number, ok: boolean): number | undefined {
  for (const [node, out] of state.peers.out) {
    if (out.fd !== fd) continue
    if (!ok) {
      state.peers.out.delete(node)
      return undefined
    }
    out.open = true
    for (const frame of out.queue) io.send(fd, frame)
    out.queue = []
    return node
  }
  return undefined
}

/** Handles the end of a connection between nodes. Returns the node at its other end, if known. */
export function onPeerClosed({ state }: Broker, fd: number): number | undefined {
  const into = state.peers.into.get(fd)
  state.peers.into.delete(fd)
  if (into !== undefined) return into.node
  for (const [node, out] of state.peers.out) {
    if (out.fd !== fd) continue
    state.peers.out.delete(node)
    return node
  }
  return undefined
}

export const isPeer = ({ state }: Broker, fd: number): boolean =>
  state.peers.into.has(fd) || [...state.peers.out.values()].some((out) => out.fd === fd)

export function acceptPeer({ state }: Broker, fd: number): void {
  state.peers.into.set(fd, { frames: newFrames(), node: -1 })
}

/** Returns the messages that are complete with these bytes. */
export function decodePeerMessages(
  broker: Broker,
  fd: number,
  bytes: Uint8Array,
): { message: Message & { from: number }; records: Uint8Array; first: boolean }[] {
  const into = broker.state.peers.into.get(fd)
  const messages: ReturnType<typeof decodePeerMessages> = []
  if (into === undefined) return messages
  appendChunk(into.frames, bytes)
  for (let frame = nextFrame(into.frames); frame instanceof Uint8Array; frame = nextFrame(into.frames)) {
    const length = new DataView(frame.buffer, frame.byteOffset).getInt32(0)
    const message = JSON.parse(decoder.decode(frame.subarray(4, 4 + length))) as Message & { from: number }
    messages.push({ message, records: frame.subarray(4 + length), first: into.node < 0 })
    into.node = message.from
  }
  return messages
}
