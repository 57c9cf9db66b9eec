import fs from 'node:fs'
import path from 'node:path'
import { CACHE } from '../../src/node/system/paths.ts'
import { processorMs } from '../kit/processor.ts'
import { HOPS, REQUESTS_AT_ONCE, WARM_UP } from '../labs/hops.ts'
import { eachAnew, load, untilAnswer } from './http.ts'
import type { Python } from './python.ts'
import { freePort, startUvicorn } from './uvicorn.ts'

const FOLDER = path.join(CACHE, 'bench', 'hops')

/** `processorMs` returns the processor time that both processes have used so far. */
export interface HopsPeer {
  url: string
  processorMs(): number
  hopsPerSecond(requests: number): Promise<number>
  stop(): Promise<void>
}

/**
 * Starts the same two services on CPython and loopback. Each request uses a new connection, unless `agent` says
 * otherwise.
 */
export async function startHopsPeer(python: Python, agent = eachAnew(REQUESTS_AT_ONCE)): Promise<HopsPeer> {
  for (const name of ['orders', 'payments']) {
    fs.mkdirSync(path.join(FOLDER, name), { recursive: true })
    fs.writeFileSync(path.join(FOLDER, name, 'main.py'), HOPS[`${name}/main.py`]!)
  }
  // uvicorn and HTTPX2 both keep an idle connection for 5 s, which is about as long as our side's turn takes. A request
  // that is sent just as the server closes its connection fails, and orders then responds with 500.
  const args = ['--http', 'h11', '--timeout-keep-alive', '600']
  const payments = startUvicorn(python, path.join(FOLDER, 'payments'), await freePort(), { args })
  const orders = startUvicorn(python, path.join(FOLDER, 'orders'), await freePort(), {
    args,
    env: { PAYMENTS_URL: payments.url },
  })
  const url = `${orders.url}/orders/1`
  await untilAnswer(url)
  return {
    url,
    processorMs: () => processorMs(orders.pid) + processorMs(payments.pid),
    async hopsPerSecond(requests) {
      await load(url, WARM_UP, REQUESTS_AT_ONCE, agent)
      return (2 * requests) / (await load(url, requests, REQUESTS_AT_ONCE, agent))
    },
    async stop() {
      agent.destroy()
      await Promise.all([orders.stop(), payments.stop()])
    },
  }
}
