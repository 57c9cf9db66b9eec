import type { OutsideResponse, OutsideRun, OutsideStream } from '../../contract/outside-world.ts'
import { concatOrReuse } from '../../lib/bytes.ts'
import { msToNs, nsToMs } from '../../lib/time.ts'
import { emit, schedule, type Kernel } from '../kernel.ts'
import type { KernelEvent } from '../state.ts'
import type { Conn } from './connection-state.ts'
import { buildOutsideUrl } from './outside-reachability.ts'

type Ask = Extract<KernelEvent, { kind: 'outside.ask' }>

/**
 * Sends a request to the outside world (SPEC N3). Virtual time stands still until the handler returns (T1). The answer
 * then takes the `delay` that it states, plus the latency.
 */
export async function askOutsideWorld(k: Kernel, conn: Conn, event: Ask): Promise<void> {
  const id = k.state.nextWorldRequest++
  const url = buildOutsideUrl(conn.ends[1], event.path, conn.tls.phase === 'open')
  const caller = conn.ends[0].name
  emit(k, 'world.request', caller, { id, method: event.method, url })
  const { method, headers, body } = event
  const request = { id, method, url, headers, body, run: runOf(k, conn, id) }
  const response = await (k.outside as NonNullable<Kernel['outside']>)(request).catch(broken)
  if (k.state.ended) return
  if (response === null) {
    const bare = url.replace(/[?#].*$/, '')
    const handler = `http.${method.toLowerCase()}('${bare}', ...)`
    emit(k, 'world.missing', caller, {
      method,
      url,
      detail: `no handler answers it; the handler that would be needed: ${handler}`,
    })
    const detail = `the outside world has no handler for ${method} ${bare}`
    schedule(k, k.state.now, { kind: 'rst', conn: conn.id, to: 0, errno: 'ECONNREFUSED', detail })
    return
  }
  emit(k, 'world.response', caller, { id, status: response.status })
  const t = k.state.now + msToNs(Math.max(0, response.delay))
  const wire = wireOf(response, method)
  for (const [at, bytes] of wire) {
    const to = { conn: conn.id, exchange: event.exchange }
    schedule(
      k,
      t + msToNs(at),
      bytes ? { kind: 'outside.answer', ...to, bytes } : { kind: 'outside.close', conn: conn.id },
    )
  }
  if (response.state === undefined) return
  k.state.outsideHosts ??= new Map()
  k.state.outsideHosts.set(conn.ends[1].name, { state: response.state, hangUps: runOf(k, conn, id).hangUps })
  conn.answering = { request: id, until: t + msToNs(wire.at(-1)![0]) }
}

function runOf(k: Kernel, conn: Conn, request: number): OutsideRun {
  const { state = null, hangUps = [] } = k.state.outsideHosts?.get(conn.ends[1].name) ?? {}
  return { request, now: nsToMs(k.state.now), epoch: k.request.epoch, state, hangUps: [...hangUps] }
}

/** [N8] Handles the caller's FIN or RST: the host closes its end, and sends no more of a response. */
export function onHangUp(k: Kernel, conn: Conn): void {
  const { answering } = conn
  if (answering && k.state.now < answering.until)
    k.state.outsideHosts?.get(conn.ends[1].name)?.hangUps.push([answering.request, nsToMs(k.state.now)])
  delete conn.answering
  schedule(k, k.state.now, { kind: 'outside.close', conn: conn.id })
}

/** A handler that throws counts as a server with a bug, as in MSW. */
function broken(error: unknown): OutsideResponse {
  const text = JSON.stringify({ error: 'a handler of the outside world failed', message: String(error) })
  return {
    status: 500,
    statusText: 'Unhandled Exception',
    headers: [['content-type', 'application/json']],
    body: new TextEncoder().encode(text),
    delay: 0,
  }
}

/** Headers about the transfer, not the content. The kernel sends its own. */
const FRAMING = new Set(['content-length', 'transfer-encoding', 'connection', 'content-encoding', 'keep-alive'])

/** What the host sends, and how many milliseconds after the head. null: it closes the connection. */
type Wire = [at: number, bytes: Uint8Array | null][]

const encoded = (text: string): Uint8Array => new TextEncoder().encode(text)

function wireOf({ status, statusText, headers, body, stream }: OutsideResponse, method: string): Wire {
  const bodiless = status === 204 || status === 304 || status < 200
  const lines = [
    `HTTP/1.1 ${status} ${statusText}`,
    ...headers.filter(([name]) => !FRAMING.has(name.toLowerCase())).map(([name, value]) => `${name}: ${value}`),
    ...(bodiless ? [] : [stream ? 'transfer-encoding: chunked' : `content-length: ${body.length}`]),
  ]
  const head = encoded(`${lines.map((line) => line.replace(/[\r\n]/g, ' ')).join('\r\n')}\r\n\r\n`)
  if (bodiless || method === 'HEAD') return [[0, head]]
  return stream ? [[0, head], ...chunksOf(body, stream)] : [[0, concatOrReuse([head, body])]]
}

function chunksOf(body: Uint8Array, { parts, end, breaks }: OutsideStream): Wire {
  let sent = 0
  const chunks = parts.map(([at, size]): Wire[number] => [
    at,
    concatOrReuse([encoded(`${size.toString(16)}\r\n`), body.subarray(sent, (sent += size)), encoded('\r\n')]),
  ])
  return [...chunks, [end, breaks ? null : encoded('0\r\n\r\n')]]
}
