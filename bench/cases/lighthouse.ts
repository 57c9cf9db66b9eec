import fs from 'node:fs'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { CACHE, DIST } from '../../src/node/system/paths.ts'
import { serve } from '../../src/publish/site/serve.ts'
import { launch } from '../browser/launch.ts'
import type { Bench } from '../kit/bench.ts'
import { median, rounded } from '../kit/line.ts'
import { PATIENCE_MS } from '../kit/patience.ts'
import { inProcessorTime, type TraceEvent } from '../kit/processor-time.ts'
import { MissingPeer } from '../peers/missing.ts'
import { freePort } from '../peers/uvicorn.ts'

/**
 * The parts of Lighthouse that are used. It is not a dependency, because that would add 150 packages for a number that
 * nobody needs daily.
 */
interface Flags {
  port: number
  onlyCategories: string[]
  maxWaitForFcp: number
  maxWaitForLoad: number
}
interface Artifacts {
  Trace: { traceEvents: TraceEvent[] }
}
interface Lighthouse {
  default(url: string, flags: Flags): Promise<{ artifacts: Artifacts } | undefined>
  initializeConfig(mode: 'navigation', config: undefined, flags: Flags): Promise<{ resolvedConfig: unknown }>
  Runner: {
    audit(
      artifacts: Artifacts,
      options: { resolvedConfig: unknown; computedCache: Map<string, unknown> },
    ): Promise<{ lhr: Result } | undefined>
  }
}
interface Result {
  categories: Record<string, { score: number | null }>
  audits: Record<string, { numericValue?: number }>
}

const CATEGORIES = ['performance', 'accessibility', 'best-practices', 'seo']
const LESSON = '#/lesson/04-resilience/01-timeouts'
const BUDGET = 95

export const bench: Bench = {
  name: 'lighthouse',
  measures:
    'Lighthouse\'s score (mobile, its own throttling) of a lesson opened directly, the lowest of its categories, each task as long as its processor time; not part of "all"',
  against: 'the budget',
  unit: 'points',
  better: 'more',
  budget: { text: '95', met: (line) => line.ours >= BUDGET },
  rounds: 3,
  full: {},
  short: {},
  browser: true,
  forHosts: true,
  async measure({ rounds }) {
    const lighthouse = await load()
    const server = await serve({ root: DIST, port: 0 })
    try {
      const lessons: Result[] = []
      for (let round = 0; round < rounds; round++) lessons.push(await visit(lighthouse, server.url + LESSON))
      const firstPages: Result[] = []
      for (let round = 0; round < rounds; round++) firstPages.push(await visit(lighthouse, server.url))
      const middle = (audit: string): number =>
        rounded(median(lessons.map((one) => one.audits[audit]?.numericValue ?? 0)))
      const scores = Object.fromEntries(
        CATEGORIES.map((name) => [name.replace('-', '_'), median(lessons.map((one) => scoreOf(one, name)))]),
      )
      return {
        ours: lessons.map((one) => Math.min(...CATEGORIES.map((name) => scoreOf(one, name)))),
        peer: [BUDGET],
        extra: {
          ...scores,
          index_performance: median(firstPages.map((one) => scoreOf(one, 'performance'))),
          blocking_ms: middle('total-blocking-time'),
          first_paint_ms: middle('first-contentful-paint'),
          largest_paint_ms: middle('largest-contentful-paint'),
        },
      }
    } finally {
      await server.close()
    }
  },
}

async function load(): Promise<Lighthouse> {
  const core = path.join(CACHE, 'bench/lighthouse/node_modules/lighthouse/core')
  if (!fs.existsSync(core))
    throw new MissingPeer('Lighthouse is not installed: npm install --prefix .cache/bench/lighthouse lighthouse@12.8.2')
  const parts = await Promise.all(
    ['index', 'runner', 'config/config'].map(
      (name) => import(`${pathToFileURL(core).href}/${name}.js`) as Promise<object>,
    ),
  )
  return Object.assign({}, ...parts.toReversed()) as Lighthouse
}

/**
 * Opens the page in a new browser, like a first-time visitor. Lighthouse's result does not include the time that the
 * page waited for a processor.
 */
async function visit(lighthouse: Lighthouse, url: string): Promise<Result> {
  const port = await freePort()
  const browser = await launch(`--remote-debugging-port=${port}`)
  try {
    const flags = { port, onlyCategories: CATEGORIES, maxWaitForFcp: PATIENCE_MS, maxWaitForLoad: PATIENCE_MS }
    const seen = await lighthouse.default(url, flags)
    if (!seen) throw new Error(`Lighthouse has seen nothing of ${url}`)
    inProcessorTime(seen.artifacts.Trace.traceEvents)
    const { resolvedConfig } = await lighthouse.initializeConfig('navigation', undefined, flags)
    const result = await lighthouse.Runner.audit(seen.artifacts, { resolvedConfig, computedCache: new Map() })
    if (!result) throw new Error(`Lighthouse has no result for ${url}`)
    process.stderr.write(`  ${url}: ${CATEGORIES.map((name) => `${name} ${scoreOf(result.lhr, name)}`).join(', ')}\n`)
    return result.lhr
  } finally {
    await browser.close()
  }
}

const scoreOf = (result: Result, category: string): number =>
  Math.round((result.categories[category]?.score ?? 0) * 100)
