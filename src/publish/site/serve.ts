import fs from 'node:fs'
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http'
import path from 'node:path'
import { contentType, pickEncodedVariant } from './static-file.ts'

/**
 * Larger files are sent uncompressed to a browser on this machine, because unpacking would take longer than copying.
 */
const WORTH_PACKING_FOR_NEAR = 4 * 1024 * 1024

/** A proxy on this machine speaks for browsers elsewhere. */
const isNear = (request: IncomingMessage): boolean =>
  !('x-forwarded-for' in request.headers) && /^(::1|(::ffff:)?127\.)/.test(request.socket.remoteAddress ?? '')

/** A static file server for dist/. It does what any host does, and uses the compressed variants from the build. */
export interface ServeOptions {
  /** The folder of the files. If there are several, the first one that has a file is used. */
  root: string | readonly string[]
  /** The port to try first. Unless `exact`, the next free one is used if it is taken. 0 takes any free port. */
  port: number
  exact?: boolean
  /** The path of the site; '/' by default. */
  base?: string
  /** Handles requests that are not for files. Returns false to leave a request to the file server. */
  before?: (request: IncomingMessage, response: ServerResponse) => boolean
}

export interface RunningServer {
  url: string
  port: number
  close(): Promise<void>
}

/**
 * Both loopback addresses, because a browser may take either for `localhost`, and must not reach another program on one
 * of them.
 */
const LOOPBACKS = ['127.0.0.1', '::1']
const TRIES = 50

export async function serve(options: ServeOptions): Promise<RunningServer> {
  const base = `/${(options.base ?? '').replaceAll(/^\/|\/$/g, '')}/`.replace('//', '/')
  const tries = options.exact ? 1 : TRIES
  for (let port = options.port; port < options.port + tries; port++) {
    const servers = await listenOn(port, (request, response) => {
      if (options.before?.(request, response) !== true) serveStaticFile([options.root].flat(), base, request, response)
    })
    if (servers === null) continue
    const taken = (servers[0]!.address() as { port: number }).port
    return { url: `http://localhost:${taken}${base}`, port: taken, close: () => closeAll(servers) }
  }
  throw new Error(
    tries === 1
      ? `port ${options.port} is taken`
      : `no free port from ${options.port} to ${options.port + tries - 1}; name another with --port`,
  )
}

type Handler = (request: IncomingMessage, response: ServerResponse) => void

/**
 * Opens one server for each loopback address, all on the same port. Returns null if the port is taken on any of them.
 */
async function listenOn(port: number, handler: Handler): Promise<Server[] | null> {
  const servers: Server[] = []
  for (const host of LOOPBACKS) {
    const wanted = servers.length > 0 ? (servers[0]!.address() as { port: number }).port : port
    const result = await listen(createServer(handler), wanted, host)
    if (result === 'taken') {
      await closeAll(servers)
      return null
    }
    if (result !== 'no such address') servers.push(result)
  }
  return servers.length > 0 ? servers : null
}

function listen(server: Server, port: number, host: string): Promise<Server | 'taken' | 'no such address'> {
  return new Promise((resolve, reject) => {
    server.once('error', (error: NodeJS.ErrnoException) => {
      if (error.code === 'EADDRINUSE' || error.code === 'EACCES') resolve('taken')
      else if (error.code === 'EADDRNOTAVAIL' || error.code === 'EAFNOSUPPORT') resolve('no such address')
      else reject(error)
    })
    server.listen(port, host, () => resolve(server))
  })
}

const closeAll = async (servers: Server[]): Promise<void> => {
  await Promise.all(
    servers.map(
      (server) =>
        new Promise((resolve) => {
          server.close(resolve)
          server.closeAllConnections()
        }),
    ),
  )
}

/** Responds with the file that a request names. */
export function serveStaticFile(
  roots: readonly string[],
  base: string,
  request: IncomingMessage,
  response: ServerResponse,
): void {
  response.setHeader('x-content-type-options', 'nosniff')
  if (request.method !== 'GET' && request.method !== 'HEAD') {
    response.setHeader('allow', 'GET, HEAD')
    return refuse(response, 405, 'Only GET and HEAD are answered here.')
  }
  const [pathname = '/'] = (request.url ?? '/').split('?')
  if (`${pathname}/` === base) return redirect(response, base)
  const file = pathname.startsWith(base)
    ? roots.map((root) => resolveStaticFile(root, pathname.slice(base.length))).find((found) => found !== null)
    : undefined
  if (file === undefined) return refuse(response, 404, 'There is no such file.')
  send(file, request, response)
}

/** Returns the file for a path, or null. Paths cannot lead outside `root`. */
export function resolveStaticFile(root: string, relative: string): string | null {
  let decoded: string
  try {
    decoded = decodeURIComponent(relative)
  } catch {
    return null
  }
  if (/[\0\\]|(^|\/)\.\.?(\/|$)/.test(decoded)) return null
  const file = path.join(root, decoded)
  const stat = fs.statSync(file, { throwIfNoEntry: false })
  if (stat?.isFile()) return file
  const index = path.join(file, 'index.html')
  return stat?.isDirectory() && (decoded === '' || decoded.endsWith('/')) && fs.existsSync(index) ? index : null
}

function send(file: string, request: IncomingMessage, response: ServerResponse): void {
  const packed =
    isNear(request) && fs.statSync(file).size > WORTH_PACKING_FOR_NEAR
      ? ''
      : String(request.headers['accept-encoding'] ?? '')
  for (const [name, value] of isolationOf(file)) response.setHeader(name, value)
  const variant = pickEncodedVariant(file, packed)
  const stat = fs.statSync(variant.file)
  const etag = `"${stat.size.toString(36)}-${Math.round(stat.mtimeMs).toString(36)}${variant.encoding ? `-${variant.encoding}` : ''}"`
  response.setHeader('etag', etag)
  response.setHeader('vary', 'accept-encoding')
  // Files in assets/ have a hash of their content in their name. Those of the sandbox are requested with a hash as ?v=.
  const named = /[\\/]assets[\\/]/.test(file) || /\?v=[0-9a-f]{12}/.test(request.url ?? '')
  response.setHeader('cache-control', named ? 'public, max-age=31536000, immutable' : 'no-cache')
  if (request.headers['if-none-match'] === etag) {
    response.writeHead(304).end()
    return
  }
  response.setHeader('content-type', contentType(file))
  response.setHeader('content-length', stat.size)
  if (variant.encoding) response.setHeader('content-encoding', variant.encoding)
  if (request.method === 'HEAD') {
    response.end()
    return
  }
  fs.createReadStream(variant.file)
    .on('error', () => response.destroy())
    .pipe(response)
}

/**
 * Returns the headers for cross-origin isolation for the files that need them: the page isolated.html, and the scripts
 * of its workers, which such a page accepts only with the same policy. Elsewhere, these headers would forbid things
 * that a site may need (docs/teaching/DEPLOY.md).
 */
function isolationOf(file: string): [string, string][] {
  const embedder: [string, string] = ['cross-origin-embedder-policy', 'credentialless']
  if (path.basename(file) === 'isolated.html') return [['cross-origin-opener-policy', 'same-origin'], embedder]
  return /[\\/]assets[\\/].*\.m?js$/.test(file) ? [embedder] : []
}

function redirect(response: ServerResponse, to: string): void {
  response.writeHead(301, { location: to }).end()
}

function refuse(response: ServerResponse, status: number, text: string): void {
  response.writeHead(status, { 'content-type': 'text/plain; charset=utf-8' }).end(`${text}\n`)
}
