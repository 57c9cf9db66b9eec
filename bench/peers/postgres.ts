import fs from 'node:fs'
import path from 'node:path'
import { withAddresses } from '../../tools/conformance/real.ts'
import type { Servers } from '../../tools/conformance/servers/pool.ts'
import type { CPython } from '../../tools/parity/cpython.ts'
import { CACHE } from '../../src/node/system/paths.ts'
import { runRequest } from '../../tests/runtime/labs.ts'
import { REQUESTS_AT_ONCE, WARM_UP } from '../labs/hops.ts'
import { SHOP, SHOP_PY } from '../labs/postgres.ts'
import { eachAnew, load, untilAnswer } from './http.ts'
import { freePort, startUvicorn } from './uvicorn.ts'

const FOLDER = path.join(CACHE, 'bench', 'postgres')

/** The same service on CPython, with a real PostgreSQL server on this machine. */
export function startShop<T>(
  python: CPython,
  servers: Servers,
  use: (shop: { transactionsPerSecond(count: number): Promise<number> }) => Promise<T>,
): Promise<T> {
  const { services } = runRequest(SHOP).lab
  const [orders, db] = ['orders', 'db'].map((name) => services.find((service) => service.name === name)!)
  return servers.with([db!], false, async (running) => {
    const address = running.get('db')!.address
    fs.mkdirSync(FOLDER, { recursive: true })
    fs.writeFileSync(path.join(FOLDER, 'main.py'), SHOP_PY)
    const env = { DATABASE_URL: withAddresses(orders!.environment['DATABASE_URL']!, new Map([['db', address]])) }
    const service = startUvicorn({ ...python, args: [], env: process.env }, FOLDER, await freePort(), {
      args: ['--http', 'h11'],
      env,
    })
    const agent = eachAnew(REQUESTS_AT_ONCE)
    const url = `${service.url}/orders/1`
    try {
      await untilAnswer(url)
      return await use({
        async transactionsPerSecond(count) {
          await load(url, WARM_UP, REQUESTS_AT_ONCE, agent)
          return count / (await load(url, count, REQUESTS_AT_ONCE, agent))
        },
      })
    } finally {
      agent.destroy()
      await service.stop()
    }
  })
}
