import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { getRequestListener, type HttpBindings } from '@hono/node-server'
import { UsageError } from '../contract/usage-error.ts'
import { staticFiles } from '../publish/site/static-files.ts'
import { createApp } from './http/app.ts'
import { clientAddress } from './http/client-address.ts'
import { GRACE_MS, MINUTE } from './limits.ts'
import { createMetrics } from './ops/metrics.ts'
import { ROUTES } from './routes.ts'
import type { School } from './school.ts'

export interface ServerOptions {
  host: string
  /** 0 takes any free port. */
  port: number
  /** The address at which people reach the school; by default, localhost. */
  origin?: string | undefined
  /** The folders with the files of the site. The first that has a file is used. */
  site: readonly string[]
  /** How many proxies a request passes on its way here. */
  trustProxy?: number | undefined
  /** Without it, there are no metrics. */
  metricsPort?: number | undefined
}

export interface SchoolServer {
  origin: string
  metricsPort: number | undefined
  /** [SC57] Takes no more connections, and lets the requests that have begun finish. */
  close(): Promise<void>
}

/** The first segment of each route's path. Everything else is a file of the site. */
const OF_ROUTES = new Set(ROUTES.map(({ path }) => path.split('/')[1]))

export async function listen(school: School, options: ServerOptions): Promise<SchoolServer> {
  const { host, site, trustProxy = 0 } = options
  // A proxy must be the one to close an idle connection, or it may send a request into one that is closing.
  const server = createServer({ keepAliveTimeout: 3 * MINUTE })
  const port = await bind(server, host, options.port, '--port')
  const origin = options.origin ?? `http://localhost:${port}`
  const metrics = options.metricsPort === undefined ? undefined : createMetrics(school)
  const app = createApp(school, origin, ROUTES, metrics?.observe)
  const toApp = getRequestListener((request, bindings) =>
    app.fetch(request, { address: clientAddress((bindings as HttpBindings).incoming, trustProxy) }),
  )
  const toFiles = staticFiles(site)
  server.on('request', (request, response) => {
    response.on('close', () => server.listening || server.closeIdleConnections())
    if (OF_ROUTES.has(request.url?.split(/[/?]/)[1])) void toApp(request, response)
    else toFiles(request, response)
  })
  const forMetrics = createServer(metrics?.listener)
  const close = async (): Promise<void> => void (await Promise.all([server, forMetrics].map(drain)))
  try {
    return {
      origin,
      metricsPort: metrics && (await bind(forMetrics, host, options.metricsPort!, '--metrics-port')),
      close,
    }
  } catch (error) {
    await close()
    throw error
  }
}

/** Returns the port that was taken. */
const bind = (server: Server, host: string, port: number, option: string): Promise<number> =>
  new Promise((resolve, reject) => {
    server.once('error', (error: NodeJS.ErrnoException) => {
      const why = error.code === 'EADDRINUSE' ? 'another program is using it' : error.message
      reject(new UsageError(`cannot listen on port ${port} of ${host}: ${why}. Choose another with ${option}.`))
    })
    server.listen(port, host, () => resolve((server.address() as AddressInfo).port))
  })

async function drain(server: Server): Promise<void> {
  const late = setTimeout(() => server.closeAllConnections(), GRACE_MS)
  await new Promise((resolve) => server.close(resolve))
  clearTimeout(late)
}
