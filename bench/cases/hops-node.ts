import { createNodeRuntime } from '../../src/runtime/node/index.ts'
import type { Bench } from '../kit/bench.ts'
import { median, rounded } from '../kit/line.ts'
import { metered, processorMs } from '../kit/processor.ts'
import { byTurns } from '../kit/rounds.ts'
import { hopsPerSecond } from '../labs/drive.ts'
import { REQUESTS, REQUESTS_AT_ONCE, WARM_UP } from '../labs/hops.ts'
import { startHopsPeer } from '../peers/hops.ts'
import { benchPython } from '../peers/python.ts'

export const bench: Bench<{ requests: number }> = {
  name: 'hops-node',
  measures: 'HTTP hops per second through orders -> payments in Node, 100 requests in flight (log, decoding and all)',
  against:
    'the same two services on CPython: uvicorn --http h11, HTTPX2, loopback, 100 requests in flight; two processes, ours is one thread',
  unit: 'hops/s',
  better: 'more',
  budget: { text: "the peer's processor time", met: (line) => Number(line['ratio_per_core']) >= 1 },
  rounds: 5,
  full: { requests: REQUESTS },
  short: { requests: REQUESTS_AT_ONCE },
  browser: false,
  startsPeer: true,
  async measure(plan) {
    const python = plan.withPeer ? await benchPython() : undefined
    const runtime = createNodeRuntime()
    await runtime.warm()
    const peer = python && (await startHopsPeer(python))
    try {
      const used = { ours: [] as number[], peer: [] as number[] }
      const found = await byTurns(
        plan,
        () =>
          metered(
            used.ours,
            () => processorMs('self'),
            plan.requests + WARM_UP,
            () => hopsPerSecond(runtime, plan.requests),
          ),
        peer &&
          (() =>
            metered(used.peer, peer.processorMs, plan.requests + WARM_UP, () => peer.hopsPerSecond(plan.requests))),
      )
      if (!python) return found
      return {
        ...found,
        extra: {
          python: python.version,
          processor_ms_a_hop: rounded(median(used.ours)),
          peer_processor_ms_a_hop: rounded(median(used.peer)),
          ratio_per_core: rounded(median(used.peer) / median(used.ours)),
        },
      }
    } finally {
      await peer?.stop()
      runtime.dispose()
    }
  },
}
