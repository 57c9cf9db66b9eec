import { afterAll, expect, it, vi } from 'vitest'
import { DEFAULT_SCENARIO } from '../../src/checks/scenario/scenario.ts'
import { runRequest } from '../../src/runtime/run-request.ts'
import type { SwarmNews, SwarmTask } from '../../src/contract/swarm.ts'
import { readLab } from '../../src/lab/read-lab.ts'
import { createNodeRuntime } from '../../src/runtime/node/index.ts'
import { CAREFUL_ORDERS, CARELESS_SHOP } from './careless-shop.ts'

// Real interpreters are slow on a busy machine.
vi.setConfig({ testTimeout: 300_000 })

const runtime = createNodeRuntime()
afterAll(() => runtime.dispose())

type Source = Record<string, string>
const scenario = { ...DEFAULT_SCENARIO, general: true, unhandled: true }
const SEARCH = { kind: 'search', scenario, sent: [], checks: {}, firstSeed: 1, runs: 10, ms: 0, known: [] }
const searchWith = (more: Partial<SwarmTask> = {}) => ({ ...SEARCH, ...more }) as SwarmTask

/** Returns the news by kind. The task is cancelled once a failure has been shortened. */
async function swarm(files: Source, task: SwarmTask) {
  const all: SwarmNews[] = []
  const stop = new AbortController()
  const hear = (news: SwarmNews) => {
    if (!stop.signal.aborted) all.push(news)
    if (news.kind === 'found' && news.isShortest) stop.abort()
  }
  await runtime.swarm!({ run: runRequest(files, readLab(files).lab!, 1), task }, { news: hear, signal: stop.signal })
  return <K extends SwarmNews['kind']>(kind: K) =>
    all.findLast((news) => news.kind === kind) as Extract<SwarmNews, { kind: K }> | undefined
}

it('[PG19] [PG20] finds a bug with made-up requests, shortens it, and sees when it is fixed', async () => {
  const last = await swarm(CARELESS_SHOP, searchWith())
  const { plan } = last('planned')!
  const { finding } = last('found')!
  expect(plan.sources).toEqual(['openapi'])
  expect(finding).toMatchObject({ rule: 'unhandled', title: 'POST /orders got 500 Internal Server Error' })
  expect([finding.trial.faults.length, finding.trial.requests.length]).toEqual([1, 1])

  const again = (orders: string) =>
    swarm({ ...CARELESS_SHOP, 'orders/main.py': orders }, { kind: 'retry', scenario: plan.scenario, finding })
  expect((await again(CARELESS_SHOP['orders/main.py']))('failed-again')?.finding.recording).toEqual(finding.recording)
  expect((await again(CAREFUL_ORDERS))('passed')).toBeDefined()
  expect((await again('import nothing'))('failed-again')?.finding).toMatchObject({
    title: expect.stringContaining('orders did not start'),
    story: 'This happens without any fault.',
  })
})

it('[PG19] reports what fails without a fault before it injects any, and names what it left out', async () => {
  const files = {
    ...CARELESS_SHOP,
    'stock/main.py': CARELESS_SHOP['stock/main.py'].replace('"item": item', '1: 1 / 0'),
  }
  const check =
    'def test_orders(lab):\n    """Takes an order"""\n    assert lab.post("http://orders:8001/orders", json={"item": "tea"}).ok\n'
  const typo = { method: 'GET', url: 'http://ordres:8001/', headers: [], body: '' }
  const last = await swarm(files, searchWith({ sent: [typo], checks: { 'checks/test_it.py': check } }))
  expect(last('planned')?.plan).toMatchObject({
    sources: ['checks', 'openapi'],
    failedChecks: ['Takes an order'],
    notes: [expect.stringContaining('GET http://ordres:8001/ was left out: it reaches no service')],
  })
  expect(last('found')?.finding).toMatchObject({
    rule: 'unhandled',
    drawn: [],
    story: 'This happens without any fault.',
  })
  expect(last('ran')).toBeUndefined()
})
