import { SECOND, type Ns } from '../../../../lib/time.ts'
import type { Broker, Client } from '../state.ts'
import { refuse, sendLine } from './client.ts'

/** ping_interval, and the number of pings that may be unanswered (ping_max). */
const INTERVAL = 120 * SECOND
const MAX_OUT = 2
/** The first ping after CONNECT comes early, to measure the round trip. */
const FIRST = 2 * SECOND

export function waitForConnect(broker: Broker, fd: number, client: Client): void {
  arm(broker, fd, client, INTERVAL)
}

export function firstPing(broker: Broker, fd: number, client: Client): void {
  arm(broker, fd, client, FIRST + Math.floor(broker.io.dice() * 0.2 * FIRST))
}

function arm({ io }: Broker, fd: number, client: Client, delay: Ns): void {
  if (client.pingTimer !== null) io.cancel(client.pingTimer)
  client.pingTimer = io.at(io.now + delay, { ping: fd })
}

export function pingDue(broker: Broker, fd: number): void {
  const client = broker.state.clients.get(fd)
  if (client === undefined) return
  client.pingTimer = null
  // A client that has sent something lately is alive and needs no ping.
  if (!client.pinged || broker.io.now - client.lastIn >= INTERVAL) {
    if (client.pingsOut === MAX_OUT) return refuse(broker, fd, 'Stale Connection', `${MAX_OUT} PINGs were not answered`)
    client.pingsOut++
    client.pinged = true
    sendLine(broker, fd, 'PING')
  }
  arm(broker, fd, client, INTERVAL)
}
