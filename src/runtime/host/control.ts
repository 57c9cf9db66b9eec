import { randomBytes } from 'node:crypto'
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http'
import type { Duplex } from 'node:stream'
import { WebSocketServer, type WebSocket } from 'ws'
import { readText, toWire } from '../remote/wire.ts'
import { serveHostConnection, type JoinableRuntime } from '../remote/serve.ts'
import { isOwnHostName, isSameToken } from './access-control.ts'
import { listenOnLoopback } from './listen.ts'

interface ControlOptions {
  /** The port to try first. If it is taken, the next free one is used. 0 takes any. */
  port: number
  /** Origins outside this machine whose pages may connect. */
  origins?: readonly string[]
  /**
   * An HTML page that relays between a window and the socket, for pages that cannot open the socket themselves (in a
   * WebContainer).
   */
  bridge?: string
  /** Handles requests to a service's own name (pages.ts). Returns false for any other request. */
  pages?: ((request: IncomingMessage, response: ServerResponse) => boolean) | undefined
  /** The token, if the page already knows it; otherwise a new one is made. */
  token?: string
}

export interface Control {
  port: number
  token: string
  address: string
  close(): void
}

/** The size limit of a message, larger than any that a run sends. A larger one closes the connection. */
const MAX_MESSAGE_BYTES = 256 * 1024 * 1024
const TRIES = 50
const LOCAL_ORIGIN = /^https?:\/\/(localhost|127\.0\.0\.1|\[::1\])(:\d+)?$/

/**
 * Opens the control port, where pages call the sandbox port over a WebSocket. It listens on loopback only. A client
 * must know the token, come from a page of this machine or of a named origin, and have used one of this machine's own
 * names.
 */
export async function openControl(runtime: JoinableRuntime, options: ControlOptions): Promise<Control> {
  const token = options.token ?? randomBytes(16).toString('hex')
  const sockets = new WebSocketServer({ noServer: true, maxPayload: MAX_MESSAGE_BYTES })
  const make = (): Server =>
    createServer((request, response) => {
      if (!options.pages?.(request, response)) answer(request, response, options.bridge)
    }).on('upgrade', (request, socket, head) => {
      const refusal = refusalOf(request, token, options)
      if (refusal) return refuse(socket, refusal)
      sockets.handleUpgrade(request, socket, head, (line) => serve(runtime, line))
    })
  for (let port = options.port; port < options.port + TRIES; port++) {
    const found = await listenOnLoopback(port, make)
    if (typeof found !== 'object') continue
    return {
      port: found.port,
      token,
      address: `ws://localhost:${found.port}/?token=${token}`,
      close() {
        for (const line of sockets.clients) line.terminate()
        for (const server of found.servers) {
          server.close()
          ;(server as Server).closeAllConnections()
        }
      },
    }
  }
  throw new Error(
    `no free port from ${options.port} to ${options.port + TRIES - 1} for the page to connect to; name another with --control`,
  )
}

function refusalOf(request: IncomingMessage, token: string, options: ControlOptions): string | null {
  // [W10] A WebContainer makes up Host and Origin itself, so only the token can tell who is calling.
  if (process.versions['webcontainer'] === undefined) {
    if (!isOwnHostName(request)) return '421 Misdirected Request'
    if (!isAllowedOrigin(request, options)) return '403 Forbidden'
  }
  const given = new URL(request.url ?? '/', 'http://localhost').searchParams.get('token') ?? ''
  return isSameToken(given, token) ? null : '401 Unauthorized'
}

/** A request without an origin does not come from a browser, so no page elsewhere can have caused it. */
const isAllowedOrigin = ({ headers: { origin } }: IncomingMessage, { origins = [] }: ControlOptions): boolean =>
  origin === undefined || LOCAL_ORIGIN.test(origin) || origins.includes(origin)

function refuse(socket: Duplex, status: string): void {
  socket.end(`HTTP/1.1 ${status}\r\nconnection: close\r\ncontent-length: 0\r\n\r\n`)
}

function serve(runtime: JoinableRuntime, line: WebSocket): void {
  const served = serveHostConnection(runtime, (message) => {
    if (line.readyState === line.OPEN) line.send(toWire(message))
  })
  line.on('message', (data, isBinary) => {
    const message = isBinary ? null : readText(String(data))
    if (message === null) line.close(1003, 'messages must be JSON')
    else served.receive(message)
  })
  line.on('close', () => served.gone())
  line.on('error', () => line.terminate())
}

const EXPLAINED =
  "This is the control port of a Faultline host. The page connects to it through the address that the host printed.\nThe lab's services have their own ports.\n"

function answer(request: IncomingMessage, response: ServerResponse, bridge: string | undefined): void {
  const headers = { 'x-content-type-options': 'nosniff', 'cache-control': 'no-store' }
  if (bridge !== undefined && request.url?.split('?')[0] === '/bridge') {
    const isolated = {
      // Every isolated page may frame this value, and Safari knows no other.
      'cross-origin-embedder-policy': 'require-corp',
      'cross-origin-resource-policy': 'cross-origin',
    }
    response.writeHead(200, { ...headers, ...isolated, 'content-type': 'text/html; charset=utf-8' }).end(bridge)
    return
  }
  response
    .writeHead(request.url === '/' ? 200 : 404, { ...headers, 'content-type': 'text/plain; charset=utf-8' })
    .end(EXPLAINED)
}
