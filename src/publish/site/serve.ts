import { createServer, type IncomingMessage, type RequestListener, type Server, type ServerResponse } from 'node:http'
import { staticFiles } from './static-files.ts'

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
  const files = staticFiles([options.root].flat(), base)
  const tries = options.exact ? 1 : TRIES
  for (let port = options.port; port < options.port + tries; port++) {
    const servers = await listenOn(port, (request, response) => {
      if (options.before?.(request, response) !== true) files(request, response)
    })
    if (servers === null) continue
    const taken = (servers[0]!.address() as { port: number }).port
    return { url: `http://localhost:${taken}${base}`, port: taken, close: () => closeAll(servers) }
  }
  throw new Error(
    tries === 1
      ? `port ${options.port} is in use`
      : `no free port from ${options.port} to ${options.port + tries - 1}; choose another with --port`,
  )
}

/**
 * Opens one server for each loopback address, all on the same port. Returns null if the port is taken on any of them.
 */
async function listenOn(port: number, handler: RequestListener): Promise<Server[] | null> {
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
