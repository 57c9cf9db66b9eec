import { concatOrReuse } from '../../../../lib/bytes.ts'
import { SECOND } from '../../../../lib/time.ts'
import { encodeUtf8 } from '../../../payload.ts'
import { MAX_PENDING } from '../config.ts'
import type { Broker, Client, Sub } from '../state.ts'
import { emitError, emitSubscriptions } from '../events.ts'
import { interestChanged } from '../consumer/interest.ts'
import { removeInterest } from './interest.ts'

/** write_deadline: the time in which a blocked connection has to accept the data that was pending when it blocked. */
const WRITE_DEADLINE = 10 * SECOND
const MAX_AT_ONCE = 64 * 1024

export function send(broker: Broker, fd: number, bytes: Uint8Array): void {
  const client = broker.state.clients.get(fd)
  if (client === undefined) return
  client.out.push(bytes)
  client.outBytes += bytes.length
  if (client.outBytes > MAX_PENDING) return slowConsumer(broker, fd, `MaxPending of ${MAX_PENDING} Exceeded`)
  if (client.out.length === 1) broker.state.dirty.push(fd)
}

export const sendLine = (broker: Broker, fd: number, line: string): void => send(broker, fd, encodeUtf8(`${line}\r\n`))
export const sendErrorLine = (broker: Broker, fd: number, text: string): void => sendLine(broker, fd, `-ERR '${text}'`)

/** Sends everything that was written in this step at once. */
export function flushAll(broker: Broker): void {
  for (let fd = broker.state.dirty.shift(); fd !== undefined; fd = broker.state.dirty.shift()) flush(broker, fd)
}

export function flush(broker: Broker, fd: number): void {
  const client = broker.state.clients.get(fd)
  if (client === undefined) return
  while (client.out.length > 0 && !broker.io.full(fd)) sendSome(broker, fd, client)
  if (client.out.length === 0) return unblock(broker, client)
  if (client.blocked === null || client.blocked.bytes <= 0) {
    unblock(broker, client)
    client.blocked = { bytes: client.outBytes, timer: broker.io.at(broker.io.now + WRITE_DEADLINE, { write: fd }) }
  }
}

function sendSome(broker: Broker, fd: number, client: Client): void {
  let bytes = 0
  let count = 0
  while (count < client.out.length && (count === 0 || bytes + client.out[count]!.length <= MAX_AT_ONCE))
    bytes += client.out[count++]!.length
  const parts = client.out.splice(0, count)
  client.outBytes -= bytes
  if (client.blocked !== null) client.blocked.bytes -= bytes
  broker.io.send(fd, concatOrReuse(parts))
}

export function writeTimedOut(broker: Broker, fd: number): void {
  const client = broker.state.clients.get(fd)
  if (client === undefined || client.blocked === null) return
  slowConsumer(
    broker,
    fd,
    `WriteDeadline of 10s exceeded with ${client.out.length} chunks of ${client.outBytes} total bytes.`,
  )
}

/** Closes the connection of a slow consumer. Its pending data is lost. */
function slowConsumer(broker: Broker, fd: number, why: string): void {
  emitError(broker, fd, 'Slow Consumer', `Slow Consumer Detected: ${why}`)
  closeConnection(broker, fd)
}

/** Sends a last message, if there is one, and closes the connection. */
export function refuse(broker: Broker, fd: number, says: string, why: string): void {
  emitError(broker, fd, says || 'Protocol Violation', why)
  if (says !== '') sendErrorLine(broker, fd, says)
  flush(broker, fd)
  closeConnection(broker, fd)
}

/** Closes the connection: FIN follows the data that has been sent. */
function closeConnection(broker: Broker, fd: number): void {
  broker.io.close(fd)
  forgetClient(broker, fd)
}

/** Forgets a client and its subscriptions. */
export function forgetClient(broker: Broker, fd: number): void {
  const { io, state } = broker
  const client = state.clients.get(fd)
  if (client === undefined) return
  unblock(broker, client)
  for (const timer of [client.authTimer, client.pingTimer]) if (timer !== null) io.cancel(timer)
  state.clients.delete(fd)
  removeSubscriptions(broker, client, io.peer(fd))
}

function unblock({ io }: Broker, client: Client): void {
  if (client.blocked !== null) io.cancel(client.blocked.timer)
  client.blocked = null
}

export function removeSubscription(broker: Broker, client: Client, sub: Sub, by: string): void {
  broker.state.subs.delete(sub.id)
  client.subs.delete(sub.sid)
  removeInterest(broker.state, sub)
  emitSubscriptions(broker, sub, by, 'went')
  interestChanged(broker, sub)
}

/** Removes all subscriptions of a lost connection. */
function removeSubscriptions(broker: Broker, client: Client, by: string): void {
  for (const id of client.subs.values()) {
    const sub = broker.state.subs.get(id)
    if (sub !== undefined) removeSubscription(broker, client, sub, by)
  }
}
