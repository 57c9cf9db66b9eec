import path from 'node:path'
import { createNodeRuntime } from '../../src/runtime/node/index.ts'
import { Servers } from '../../tools/conformance/servers/pool.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { times, type Bench } from '../kit/bench.ts'
import { jsonOf } from '../kit/child.ts'
import { median, rounded } from '../kit/line.ts'
import { byTurns } from '../kit/rounds.ts'
import { firstAnswer, requestsPerSecond } from '../labs/drive.ts'
import { REQUESTS_AT_ONCE } from '../labs/hops.ts'
import { SHOP } from '../labs/postgres.ts'
import { startShop } from '../peers/postgres.ts'
import { realPython, realServer } from '../peers/real.ts'

export const bench: Bench<{ transactions: number }> = {
  name: 'postgres',
  measures:
    "transactions per second through FastAPI, SQLAlchemy and psycopg to the lab's PostgreSQL in Node, 100 requests in flight",
  against: 'the same service on CPython with the real server on this machine; seven processes, ours is one thread',
  unit: 'transactions/s',
  better: 'more',
  budget: times(0.5),
  rounds: 3,
  full: { transactions: 1000 },
  short: { transactions: REQUESTS_AT_ONCE },
  browser: false,
  startsPeer: true,
  async measure(plan) {
    const real = plan.withPeer ? { server: realServer('postgres'), python: await realPython() } : undefined
    const servers = new Servers()
    const runtime = createNodeRuntime()
    try {
      await runtime.warm()
      const starts: number[] = []
      const ours = async (): Promise<number> => {
        starts.push(await firstAnswer(runtime, SHOP))
        return requestsPerSecond(runtime, SHOP, plan.transactions)
      }
      const found = real
        ? await startShop(real.python, servers, (peer) =>
            byTurns(plan, ours, () => peer.transactionsPerSecond(plan.transactions)),
          )
        : await byTurns(plan, ours, undefined)
      const memory = await jsonOf<{ server: number; connection: number }>(
        path.join(ROOT, 'bench', 'labs', 'postgres-memory.ts'),
        [],
        ['--expose-gc'],
      )
      return {
        ...found,
        extra: {
          first_answer_ms: rounded(median(starts.slice(-plan.rounds))),
          coldest_answer_ms: rounded(starts[0]!),
          server_mb: rounded(memory.server),
          connection_mb: rounded(memory.connection),
          ...(real && { real: real.server.version, python: real.python.version }),
        },
      }
    } finally {
      await servers.stop()
      runtime.dispose()
    }
  },
}
