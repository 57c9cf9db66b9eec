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
  async measure(plan) {
    const side = realServer('postgres')
    const python = await realPython()
    const servers = new Servers()
    const runtime = createNodeRuntime()
    try {
      await runtime.warm()
      const starts: number[] = []
      const found = await startShop(python, servers, (peer) =>
        byTurns(
          plan,
          async () => {
            starts.push(await firstAnswer(runtime, SHOP))
            return requestsPerSecond(runtime, SHOP, plan.transactions)
          },
          () => peer.transactionsPerSecond(plan.transactions),
        ),
      )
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
          real: side.version,
          python: python.version,
        },
      }
    } finally {
      await servers.stop()
      runtime.dispose()
    }
  },
}
