import { openBed, ourHops, SETTLE_MS, warmed } from '../browser/chromium.ts'
import { times, type Bench } from '../kit/bench.ts'
import { byTurns } from '../kit/rounds.ts'
import { REQUESTS, REQUESTS_AT_ONCE } from '../labs/hops.ts'
import { startHopsPeer } from '../peers/hops.ts'
import { benchPython } from '../peers/python.ts'

export const bench: Bench<{ requests: number; settleMs: number }> = {
  name: 'hops-chromium',
  measures:
    'HTTP hops per second through orders -> payments in Chromium, 100 requests in flight (log, decoding and all)',
  against:
    'the same two services on CPython: uvicorn --http h11, HTTPX2, loopback, 100 requests in flight; two processes, ours is one thread',
  unit: 'hops/s',
  better: 'more',
  // The peer has two cores, and its busier process does two thirds of the work. So this is a match per core.
  budget: times(0.67),
  rounds: 5,
  full: { requests: REQUESTS, settleMs: SETTLE_MS },
  short: { requests: REQUESTS_AT_ONCE, settleMs: 0 },
  browser: true,
  startsPeer: true,
  async measure(plan) {
    const python = plan.withPeer ? await benchPython() : undefined
    const bed = await openBed()
    const page = await warmed(await bed.open('ours'), plan.settleMs)
    // The first run warms the engine up.
    await ourHops(page, 100)
    const peer = python && (await startHopsPeer(python))
    try {
      const found = await byTurns(
        plan,
        () => ourHops(page, plan.requests),
        peer && (() => peer.hopsPerSecond(plan.requests)),
      )
      return { ...found, extra: python && { python: python.version } }
    } finally {
      await peer?.stop()
      await bed.close()
    }
  },
}
