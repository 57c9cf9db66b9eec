import { emitConnectionError } from '../../message-broker.ts'
import type { Api } from './wire/api.ts'
import { responseFrame } from './wire/api.ts'
import type { FieldInput } from './wire/fields.ts'
import { newFrames, nextFrame, appendChunk } from './wire/frames.ts'
import { sendToNode } from './cluster/peers.ts'
import type { Broker, Caller, Client } from './state.ts'

/** The most bytes to buffer while a request is answered. Beyond that, the connection is paused. */
const MAX_WAITING = 256 * 1024

export function onClientConnected({ state }: Broker, fd: number): void {
  state.clients.set(fd, { frames: newFrames(), busy: false, paused: false, group: null })
}

/** Handles the end of a connection. Everything that waits for it is dropped before the step ends. */
export function removeClient({ state }: Broker, fd: number): void {
  state.clients.delete(fd)
  state.gone.push(fd)
}

/** Ends a connection, and with it the answers that it waits for. */
export function drop(broker: Broker, fd: number, how: 'close' | 'abort'): void {
  broker.io[how](fd)
  removeClient(broker, fd)
}

export function onClientData(broker: Broker, fd: number, bytes: Uint8Array): void {
  const client = broker.state.clients.get(fd)
  if (client === undefined) return
  appendChunk(client.frames, bytes)
  if (!client.busy) broker.state.ready.push(fd)
  else if (client.frames.bytes > MAX_WAITING && !client.paused) {
    client.paused = true
    broker.io.pause(fd)
  }
}

/** Whether the client is still connected and waits for this response. */
export const isWaiting = ({ io, state }: Broker, caller: Caller): boolean =>
  caller.via !== undefined || (io.isOpen(caller.fd) && (state.clients.get(caller.fd)?.busy ?? false))

export function answer<Q, R>(broker: Broker, caller: Caller, api: Api<Q, R>, body: FieldInput<R>): void {
  const frame = responseFrame(api, caller.version, caller.correlationId, body)
  if (caller.via !== undefined)
    return sendToNode(broker, caller.via.node, { kind: 'forwarded', id: caller.via.id }, frame)
  broker.io.send(caller.fd, frame)
  // No further requests are read from a client that does not read its answers.
  if (!broker.io.full(caller.fd)) allowNextRequest(broker, caller.fd)
}

/** Allows the next request. Each connection has one at a time, so that answers keep the order of the requests. */
export function allowNextRequest({ io, state }: Broker, fd: number): void {
  const client = state.clients.get(fd)
  if (client === undefined) return
  client.busy = false
  if (client.paused) {
    client.paused = false
    io.resume(fd)
  }
  state.ready.push(fd)
}

export type Handle = (broker: Broker, fd: number, frame: Uint8Array) => void

/** Handles the complete requests of a connection until one has to wait. */
export function pump(broker: Broker, handle: Handle): void {
  const { state } = broker
  if (!state.up) return
  for (let fd = state.ready.shift(); fd !== undefined; fd = state.ready.shift()) {
    for (let client = state.clients.get(fd); client !== undefined && !client.busy; client = state.clients.get(fd)) {
      if (!handleNext(broker, fd, client, handle)) break
    }
  }
}

function handleNext(broker: Broker, fd: number, client: Client, handle: Handle): boolean {
  const frame = nextFrame(client.frames)
  if (frame === null) return false
  if (typeof frame === 'number') {
    broker.io.log(
      `WARN [SocketServer] Unexpected error from ${broker.io.peer(fd)}; closing connection: InvalidReceiveException: Invalid receive (size = ${frame})`,
    )
    emitConnectionError(
      broker.io,
      'kafka',
      fd,
      'INVALID_REQUEST',
      `not a Kafka request: it begins with a length of ${frame} bytes. Does something else speak to this port?`,
    )
    drop(broker, fd, 'close')
    return false
  }
  client.busy = true
  handle(broker, fd, frame)
  return true
}
