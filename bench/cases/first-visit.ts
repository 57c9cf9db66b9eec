import path from 'node:path'
import type { Browser } from 'playwright-core'
import { serve } from '../../src/publish/site/serve.ts'
import { IMAGE } from '../../src/node/system/paths.ts'
import { launch, openPage } from '../browser/launch.ts'
import { ourFirstVisit, peerFirstAnswer } from '../browser/chromium.ts'
import { serveOver, type Connection } from '../browser/network.ts'
import { makeSite } from '../browser/site.ts'
import { times, type Bench } from '../kit/bench.ts'
import { median } from '../kit/line.ts'
import { byTurns } from '../kit/rounds.ts'

/** A server in a near region, over an ordinary connection. */
const CONNECTION = { megabitsPerSecond: 20, delayMs: 40, brotliLevel: 11 }
const NETWORK_BUDGET = 1.5
const LOCAL_BUDGET = 4

export const bench: Bench<{ connection: Connection }> = {
  name: 'first-visit',
  measures:
    'Chromium, nothing cached, over 20 Mbit/s and 40 ms: from the address to the first HTTP 200 of two services. local_*: from localhost',
  against: 'plain Pyodide in the same way, packed as a content delivery network sends it',
  unit: 'ms',
  better: 'less',
  rounds: 5,
  full: { connection: CONNECTION },
  short: { connection: { megabitsPerSecond: 1000, delayMs: 0, brotliLevel: 1 } },
  browser: true,
  startsPeer: true,
  forHosts: true,
  budget: {
    text: `${NETWORK_BUDGET} times; from localhost ${LOCAL_BUDGET}`,
    met: (line) => times(NETWORK_BUDGET).met(line) && Number(line['local_ratio']) >= LOCAL_BUDGET,
  },
  async measure(plan) {
    const browser = await launch()
    const root = await makeSite()
    // As `npm start` serves the sandbox.
    const near = await serve({ root: [path.dirname(IMAGE), root], port: 0 })
    const far = await serveOver(root, plan.connection)
    /** The number of bytes that a visit has fetched until its first response. */
    const fetched: Record<string, number> = {}
    const visitFar = async (side: 'ours' | 'peer', measure: typeof ourFirstVisit): Promise<number> => {
      const before = far.sent()
      const { taken } = await visit(browser, `${far.url}${side}.html`, measure)
      fetched[side] = (far.sent() - before) / 1e6
      return taken
    }
    const visitNear = async (side: 'ours' | 'peer', measure: typeof ourFirstVisit): Promise<number> =>
      (await visit(browser, `${near.url}${side}.html`, measure)).fromFirstFetch
    try {
      const network = await byTurns(
        plan,
        () => visitFar('ours', ourFirstVisit),
        () => visitFar('peer', peerFirstAnswer),
      )
      const local = await byTurns(
        plan,
        () => visitNear('ours', ourFirstVisit),
        () => visitNear('peer', peerFirstAnswer),
      )
      if (!plan.withPeer) return network
      const [ours, peer] = [median(local.ours), median(local.peer)]
      return {
        ...network,
        extra: {
          fetched_mb: round(fetched['ours']!),
          peer_fetched_mb: round(fetched['peer']!),
          local_ms: Math.round(ours),
          local_peer_ms: Math.round(peer),
          local_ratio: round(peer / ours),
        },
      }
    } finally {
      await browser.close()
      await near.close()
      await far.close()
    }
  },
}

const round = (value: number): number => Math.round(value * 10) / 10

/**
 * Visits a page in a new browser context with nothing cached. Returns the time in ms from the navigation, and from the
 * page's first fetch.
 */
async function visit(
  browser: Browser,
  url: string,
  measure: typeof ourFirstVisit,
): Promise<{ taken: number; fromFirstFetch: number }> {
  const page = await openPage(browser)
  const begun = performance.now()
  await page.goto(url)
  const fromFirstFetch = await measure(page)
  const taken = performance.now() - begun
  await page.close()
  return { taken, fromFirstFetch }
}
