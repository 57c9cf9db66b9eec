import type { TcpTimers } from '../../contract/process.ts'
import { SECOND, type Ns } from '../../lib/time.ts'
import { applyLinkFaults, dropsPackets } from '../faults/link-faults.ts'
import { schedule, type Kernel } from '../kernel.ts'
import { otherSide, type Conn, type Side } from './connection-state.ts'
import { getLink } from './link.ts'
import { endReset, onConnectFailed } from './tcp-connection.ts'

/**
 * [N10] Keep-alive and the user timeout, as in Linux's net/ipv4/tcp_timer.c. Probes are sent only while they may go
 * unanswered, because they would otherwise keep an idle lab busy for ever.
 */

/** Linux, tcp_fin_timeout: for how long a host still acknowledges packets for a socket that its process has closed. */
const FIN_TIMEOUT: Ns = 60 * SECOND

/** Applies the options of a socket. */
export function setTimers(k: Kernel, conn: Conn, side: Side, timers: TcpTimers): void {
  const end = conn.ends[side]
  end.timers = timers
  if (conn.phase === 'connecting' && timers.userTimeout > 0)
    schedule(k, conn.synAt + timers.userTimeout, { kind: 'user.timeout', conn: conn.id, side })
  delete end.probing
  if (k.state.faults.some(dropsPackets)) startProbing(k, conn, side)
}

/** Called when a fault that drops packets begins. */
export function startAllProbing(k: Kernel): void {
  for (const conn of k.state.conns.values()) for (const side of [0, 1] as const) startProbing(k, conn, side)
}

function startProbing(k: Kernel, conn: Conn, side: Side): void {
  const end = conn.ends[side]
  const idle = end.timers?.keepAlive?.idle
  if (idle === undefined || conn.loopback || end.probing) return
  // The probes that were left out until now would all have been answered.
  const last = lastArrival(conn)
  const heard = last + Math.max(0, Math.floor((k.state.now - last) / idle)) * idle
  end.probing = { heard, unanswered: 0, due: 0 }
  probeAt(k, conn, side, heard + idle)
}

const lastArrival = ({ pipes, synAt }: Conn): Ns => Math.max(synAt, ...pipes.map((pipe) => pipe.lastArrival))

function probeAt(k: Kernel, conn: Conn, side: Side, due: Ns): void {
  conn.ends[side].probing!.due = due
  schedule(k, due, { kind: 'keepalive', conn: conn.id, side })
}

export function onKeepAlive(k: Kernel, conn: Conn, side: Side): void {
  const { now } = k.state
  const end = conn.ends[side]
  const { probing, timers } = end
  if (probing?.due !== now || !timers?.keepAlive || end.state === 'dead') return
  const { idle, interval, probes } = timers.keepAlive
  if (lastArrival(conn) > probing.heard) Object.assign(probing, { heard: lastArrival(conn), unanswered: 0 })
  if (now < probing.heard + idle) return probeAt(k, conn, side, probing.heard + idle)
  // As long as something waits for its acknowledgement, its retransmissions decide.
  if (conn.phase === 'connecting' || conn.pipes[side].lost) return probeAt(k, conn, side, now + idle)
  const { unanswered, heard } = probing
  if (timers.userTimeout > 0 ? unanswered > 0 && now - heard >= timers.userTimeout : unanswered >= probes)
    return endReset(k, conn, side, 'ETIMEDOUT', 'no response to its keep-alive probes')
  const passes = (dir: Side): boolean => applyLinkFaults(k, { conn, dir, what: 'probe', size: 0 }).action === 'pass'
  if (!passes(side) || !passes(otherSide(side))) {
    probing.unanswered++
    return probeAt(k, conn, side, now + interval)
  }
  delete end.probing
  if (isForgotten(conn, otherSide(side), now))
    schedule(k, now + 2 * getLink(conn).latency, {
      kind: 'rst',
      conn: conn.id,
      to: side,
      errno: 'ECONNRESET',
      detail: 'a keep-alive probe reached a connection that had been closed',
    })
  else if (k.state.faults.some(dropsPackets)) {
    end.probing = { heard: now, unanswered: 0, due: 0 }
    probeAt(k, conn, side, now + idle)
  }
}

/** Whether the host of an end no longer knows the connection. */
function isForgotten(conn: Conn, side: Side, now: Ns): boolean {
  const { finSent, lost, lastArrival: closed } = conn.pipes[side]
  return conn.ends[side].state === 'dead' && !lost && (!finSent || now - closed >= FIN_TIMEOUT)
}

export function onUserTimeout(k: Kernel, conn: Conn, side: Side): void {
  const limit = conn.ends[side].timers?.userTimeout
  const { lost, lostAt = k.state.now } = conn.pipes[side]
  if (!limit) return
  const detail = "no acknowledgement within the socket's TCP_USER_TIMEOUT"
  if (conn.phase === 'connecting') onConnectFailed(k, conn, 'ETIMEDOUT', detail)
  else if (lost && k.state.now - lostAt >= limit) endReset(k, conn, side, 'ETIMEDOUT', detail)
}
