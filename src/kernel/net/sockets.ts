import { fromBase64 } from '../../lib/base64.ts'
import type { SocketAct } from '../../contract/sockets.ts'
import type { Kernel } from '../kernel.ts'
import type { End } from './connection-state.ts'
import { callerIp, isLoopback, resolveHostname } from './dns.ts'
import { callerSends } from './grpc-tap.ts'
import { askDrained, resume, send, sendFin } from './tcp-transmission.ts'
import { publishedAt, explainUnpublishedPort } from './published-ports.ts'
import { abort, close, dial, ephemeralPort } from './tcp-connection.ts'

/** Handles a command for a connection from outside the lab (SPEC H1). */
export function onSocketAct(k: Kernel, socket: number, act: SocketAct): void {
  if (act.kind === 'connect') {
    connect(k, socket, act)
    return
  }
  // The connection was reset or refused a moment ago, but its owner does not know yet.
  const open = k.state.sockets.get(socket)
  const conn = open && k.state.conns.get(open.conn)
  if (!open || !conn) return
  if (act.kind === 'send') {
    const bytes = fromBase64(act.bytes)
    open.sent += bytes.length
    callerSends(k, conn, bytes)
    send(k, conn, 0, bytes)
    askDrained(k, conn, 0)
  } else if (act.kind === 'end') sendFin(k, conn, 0)
  else if (act.kind === 'pause') conn.pipes[1].paused = true
  else if (act.kind === 'resume') resume(k, conn, 1)
  else {
    k.state.sockets.delete(socket)
    if (act.kind === 'close') close(k, conn, 0)
    else abort(k, conn, 0)
  }
}

function connect(
  k: Kernel,
  socket: number,
  { host, port, from = 'client' }: Extract<SocketAct, { kind: 'connect' }>,
): void {
  if (k.state.sockets.has(socket)) return
  const published = isLoopback(host) ? publishedAt(k, port) : { service: host, port }
  const [address] = published ? resolveHostname(k, null, published.service) : []
  if (!published || address === undefined) {
    const detail = published ? `no such host: "${host}"` : explainUnpublishedPort(k, port)
    k.onSocket?.(socket, { kind: 'failed', errno: 'ECONNREFUSED', detail })
    return
  }
  const end: End = {
    owner: 'socket',
    name: from,
    service: from,
    ip: callerIp(k, from),
    port: ephemeralPort(k),
    p: socket,
    generation: 0,
    fd: 0,
    state: 'live',
  }
  const conn = dial(k, { end, service: null, quiet: false, call: null, request: undefined }, address, published.port)
  k.state.sockets.set(socket, { conn: conn.id, sent: 0 })
}
