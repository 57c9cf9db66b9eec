import { MS, SECOND, type Ns } from '../../lib/time.ts'
import type { ProcessInput } from '../../contract/process.ts'
import { applyLinkFaults } from '../faults/link-faults.ts'
import { isHung } from '../faults/hang.ts'
import { holdPacket } from '../faults/held-packets.ts'
import { splitForShaping } from '../faults/traffic-shaping.ts'
import { enqueueInput } from '../inbox.ts'
import { emit, schedule, type Kernel } from '../kernel.ts'
import { otherSide, type Conn, type Pipe, type Segment, type Side } from './connection-state.ts'
import { getLink } from './link.ts'
import { onHangUp } from './outside-world.ts'
import { reportSocketInput } from './socket-events.ts'

/** How many bytes one direction holds before its sender has to wait, and the level at which `drained` is sent. */
const PIPE_BYTES = 64 * 1024
const DRAINED_BYTES = 16 * 1024
/** The maximum number of bytes on a link in one direction: about the largest receive window of Linux. */
const WINDOW_BYTES = 4 * 1024 * 1024
const RTO: Ns = 200 * MS
const RTO_MAX: Ns = 120 * SECOND
/** Linux, tcp_retries2: the sender gives up one timeout after the fifteenth. */
const MAX_RETRANSMISSIONS = 15

export function newPipe(): Pipe {
  return {
    lastArrival: 0,
    freeAt: 0,
    waiting: [],
    lost: false,
    attempt: 0,
    finSent: false,
    flying: 0,
    inPipe: 0,
    drainAsked: false,
    paused: false,
    held: [],
    heldBytes: 0,
    heldFin: false,
    unarrived: 0,
    first: null,
    ledgers: [],
  }
}

/** Sends bytes in order, after those that wait. Data larger than the pipe is sent in pieces of the pipe's size. */
export function send(k: Kernel, conn: Conn, dir: Side, bytes: Uint8Array, fromProxy = false): void {
  const pipe = conn.pipes[dir]
  if (pipe.finSent || bytes.length === 0) return
  // A view of a large buffer (an interpreter's memory) must not be kept: a checkpoint would copy all of it.
  const own = bytes.buffer.byteLength === bytes.length ? bytes : bytes.slice()
  pipe.inPipe += own.length
  if (pipe.unarrived === 0) pipe.first = { bytes: own, sent: k.state.now }
  pipe.unarrived += own.length
  for (let at = 0; at < own.length; at += PIPE_BYTES) {
    const part = own.length <= PIPE_BYTES ? own : own.slice(at, at + PIPE_BYTES)
    transmit(k, conn, dir, {
      bytes: part,
      opens: false,
      fin: false,
      sent: k.state.now,
      ...(fromProxy && { fromProxy }),
    })
  }
}

export function sendFin(k: Kernel, conn: Conn, dir: Side): void {
  if (conn.pipes[dir].finSent) return
  conn.pipes[dir].finSent = true
  transmit(k, conn, dir, { bytes: null, opens: false, fin: true, sent: k.state.now })
}

function transmit(k: Kernel, conn: Conn, dir: Side, segment: Segment): void {
  const pipe = conn.pipes[dir]
  if (conn.phase === 'connecting' || pipe.waiting.length > 0 || mustWait(pipe)) pipe.waiting.push(segment)
  else put(k, conn, dir, segment)
}

/** Whether the reader's window is closed: it has stopped reading, and the unread bytes fill the pipe. */
const isFull = (pipe: Pipe): boolean => pipe.heldBytes >= PIPE_BYTES

const mustWait = (pipe: Pipe): boolean => isFull(pipe) || pipe.flying >= WINDOW_BYTES

/** Frees the window after bytes have arrived. */
export function freeWindow(k: Kernel, conn: Conn, dir: Side, size: number): void {
  const pipe = conn.pipes[dir]
  const wasFull = pipe.flying >= WINDOW_BYTES
  pipe.flying -= size
  if (wasFull) flush(k, conn, dir)
}

/** Puts one segment on the link, whole or in the pieces into which a fault cuts it. */
function put(k: Kernel, conn: Conn, dir: Side, segment: Segment): void {
  const pieces = segment.bytes && !segment.cut && !conn.severed ? splitForShaping(k, conn, dir, segment.bytes) : null
  if (pieces === null) {
    cross(k, conn, dir, segment)
    return
  }
  conn.pipes[dir].waiting.unshift(...pieces.map((bytes) => ({ ...segment, bytes, cut: true })))
  flush(k, conn, dir)
}

/** Sends a segment, or a piece of one, across the link. `attempt` counts earlier transmissions. */
function cross(k: Kernel, conn: Conn, dir: Side, segment: Segment, attempt = 0): void {
  const pipe = conn.pipes[dir]
  const size = segment.bytes?.length ?? 0
  if (conn.severed) {
    if (size > 0) schedule(k, k.state.now + 2 * getLink(conn).latency, resetBy(conn, dir))
    return
  }
  const verdict = applyLinkFaults(k, { conn, dir, what: segment.bytes ? 'data' : segment.fin ? 'fin' : 'open', size })
  if (verdict.action === 'pass' && pipe.isBroken && size > 0) take(k, conn, dir, size)
  else if (verdict.action === 'pass') {
    const t = computeArrivalTime(k, conn, dir, size, verdict.delay)
    pipe.flying += size
    schedule(k, t, { kind: 'segment', conn: conn.id, dir, segment })
    if (verdict.closes) schedule(k, t, { kind: 'cut', conn: conn.id, how: 'close', ...verdict.closes })
  } else if (verdict.action === 'lost') {
    keepLost(k, conn, dir, segment, attempt)
    schedule(k, k.state.now + Math.min(RTO * 2 ** attempt, RTO_MAX), { kind: 'retransmit', conn: conn.id, dir })
  } else if (verdict.action === 'hold') {
    keepLost(k, conn, dir, segment, attempt)
    holdPacket(k, verdict.arming, { what: 'segment', conn: conn.id, dir })
  } else if (verdict.action === 'swallow') {
    take(k, conn, dir, size)
  } else {
    const how = verdict.action === 'close' ? 'close' : 'reset'
    schedule(k, k.state.now, { kind: 'cut', conn: conn.id, how, fault: verdict.fault, arming: verdict.arming })
  }
}

/** Keeps a segment that has not crossed. [N10] The first time, that starts the sender's user timeout. */
function keepLost(k: Kernel, conn: Conn, dir: Side, segment: Segment, attempt: number): void {
  const pipe = conn.pipes[dir]
  pipe.waiting.unshift(segment)
  pipe.lost = true
  pipe.attempt = attempt
  const limit = conn.ends[dir].timers?.userTimeout
  if (!limit || attempt > 0) return
  pipe.lostAt = k.state.now
  schedule(k, k.state.now + limit, { kind: 'user.timeout', conn: conn.id, side: dir })
}

const resetBy = (conn: Conn, to: Side) =>
  ({
    kind: 'rst',
    conn: conn.id,
    to,
    errno: 'ECONNRESET',
    detail: 'sent to a connection that had been closed',
  }) as const

/** When a segment arrives. It never arrives before the previous one, because nothing overtakes on a link. */
export function computeArrivalTime(k: Kernel, conn: Conn, dir: Side, size: number, delay: Ns): Ns {
  const pipe = conn.pipes[dir]
  const link = getLink(conn)
  let leaves = k.state.now
  if (link.bandwidth !== null) {
    leaves = Math.max(leaves, pipe.freeAt) + Math.ceil((size * SECOND) / link.bandwidth)
    pipe.freeAt = leaves
  }
  pipe.lastArrival = Math.max(pipe.lastArrival, leaves + link.latency + delay)
  return pipe.lastArrival
}

/** Sends the waiting segments, up to the next loss or until the reader's window is full. */
export function flush(k: Kernel, conn: Conn, dir: Side): void {
  const pipe = conn.pipes[dir]
  while (!pipe.lost && !mustWait(pipe)) {
    const next = pipe.waiting.shift()
    if (!next) return
    put(k, conn, dir, next)
  }
}

/**
 * Handles the retransmission timer: sends the lost segment again, which may be lost again. The segments behind it wait
 * (head-of-line blocking). Returns false if the sender gives up.
 */
export function retransmit(k: Kernel, conn: Conn, dir: Side): boolean {
  const pipe = conn.pipes[dir]
  const segment = pipe.waiting[0]
  if (!pipe.lost || !segment) return true
  if (pipe.attempt >= MAX_RETRANSMISSIONS) return false
  pipe.attempt++
  if (!conn.quiet) {
    emit(k, 'net.retransmit', conn.ends[dir].name, {
      conn: conn.id,
      from: conn.ends[dir].name,
      to: conn.ends[otherSide(dir)].name,
      attempt: pipe.attempt,
    })
  }
  pipe.waiting.shift()
  pipe.lost = false
  cross(k, conn, dir, segment, pipe.attempt)
  flush(k, conn, dir)
  return true
}

/** Sends a segment that a partition held, and those that waited behind it, after the partition was repaired. */
export function release(k: Kernel, conn: Conn, dir: Side): void {
  conn.pipes[dir].lost = false
  flush(k, conn, dir)
}

/** Delivers bytes that have arrived at the reader's host, or holds them while the reader does not read. */
export function deliverData(k: Kernel, conn: Conn, dir: Side, bytes: Uint8Array): void {
  if (bytes.length === 0) return
  const pipe = conn.pipes[dir]
  if (isStopped(k, conn, dir)) {
    pipe.held.push(bytes)
    pipe.heldBytes += bytes.length
    return
  }
  deliver(k, conn, otherSide(dir), { kind: 'data', fd: conn.ends[otherSide(dir)].fd, bytes })
  take(k, conn, dir, bytes.length)
}

/** Delivers `bytes` in the place of `arrived` others, which a proxy has read. */
export function deliverInstead(k: Kernel, conn: Conn, dir: Side, arrived: number, bytes: Uint8Array): void {
  conn.pipes[dir].inPipe += bytes.length
  deliverData(k, conn, dir, bytes)
  take(k, conn, dir, arrived)
}

export function deliverFin(k: Kernel, conn: Conn, dir: Side): void {
  if (isStopped(k, conn, dir)) conn.pipes[dir].heldFin = true
  else deliver(k, conn, otherSide(dir), { kind: 'eof', fd: conn.ends[otherSide(dir)].fd })
}

/** Whether the reader has stopped reading, by its own request or because its process is stopped. */
function isStopped(k: Kernel, conn: Conn, dir: Side): boolean {
  const reader = conn.ends[otherSide(dir)]
  return conn.pipes[dir].paused || (reader.owner === 'process' && isHung(k, reader.p))
}

export function resume(k: Kernel, conn: Conn, dir: Side): void {
  if (!conn.pipes[dir].paused) return
  conn.pipes[dir].paused = false
  deliverHeld(k, conn, dir)
}

/** Delivers the held bytes to a reader that reads again. */
export function deliverHeld(k: Kernel, conn: Conn, dir: Side): void {
  if (isStopped(k, conn, dir)) return
  const pipe = conn.pipes[dir]
  const wasFull = isFull(pipe)
  const { held, heldFin } = pipe
  pipe.held = []
  pipe.heldBytes = 0
  pipe.heldFin = false
  for (const bytes of held) deliverData(k, conn, dir, bytes)
  if (heldFin) deliverFin(k, conn, dir)
  if (wasFull) schedule(k, k.state.now + getLink(conn).latency, { kind: 'window', conn: conn.id, dir })
}

/** The sender asks for `drained`. */
export function askDrained(k: Kernel, conn: Conn, dir: Side): void {
  const pipe = conn.pipes[dir]
  if (pipe.inPipe <= DRAINED_BYTES) deliver(k, conn, dir, { kind: 'drained', fd: conn.ends[dir].fd })
  else pipe.drainAsked = true
}

/** Handles bytes that the reader has taken. The sender learns of it one latency later. */
function take(k: Kernel, conn: Conn, dir: Side, size: number): void {
  const pipe = conn.pipes[dir]
  pipe.inPipe -= size
  if (!pipe.drainAsked || pipe.inPipe > DRAINED_BYTES) return
  pipe.drainAsked = false
  schedule(k, k.state.now + getLink(conn).latency, { kind: 'drained', conn: conn.id, side: dir })
}

/** Delivers an input to the owner of an end. */
export function deliver(k: Kernel, conn: Conn, side: Side, input: ProcessInput): void {
  const end = conn.ends[side]
  if (end.state !== 'live') return
  if (end.owner === 'process') enqueueInput(k, end.p, input)
  else if (end.owner === 'socket') reportSocketInput(k, conn, input)
  else if (end.owner === 'call') schedule(k, k.state.now, { kind: 'call.input', call: end.p, input })
  else if (end.owner === 'sql') schedule(k, k.state.now, { kind: 'sql.input', session: end.p, input })
  else if (input.kind === 'eof' || input.kind === 'reset') onHangUp(k, conn)
}
