import { expect, it } from 'vitest'
import { aimCrash } from '../../../src/checks/search/aim-crash.ts'
import { narrateTrial } from '../../../src/checks/search/finding-text.ts'
import type { ScenarioResult } from '../../../src/checks/scenario/play-scenario.ts'
import type { Injected } from '../../../src/contract/swarm.ts'
import { MS } from '../../../src/lib/time.ts'

const ORIGIN = 'http://api:8000'

it('[PG19] a failing run is told in plain words', () => {
  const crash: Injected = { at: 500 * MS, kind: 'crash', id: 'a', process: 'kafka', restartAfter: 1500 * MS }
  const command = {
    type: 'arm',
    id: 'b',
    spec: { type: 'reset_peer', timeout: 0 },
    scope: { from: 'api', to: 'db', duration: 80 },
  } as const
  const requests = [{ at: 620 * MS, request: { method: 'POST', url: `${ORIGIN}/items`, headers: [], body: '' } }]
  expect(narrateTrial({ faults: [crash], requests })).toBe(
    'kafka crashed and was restarted after 1.5 s. POST /items was sent 120 ms after the crash.',
  )
  expect(narrateTrial({ faults: [crash, { at: 700 * MS, kind: 'fault', id: 'b', command }], requests: [] })).toBe(
    'kafka crashed and was restarted after 1.5 s. 200 ms later, connections from api to db were reset for 80 ms.',
  )
})

it('[PG19] a crash is aimed at the handling of a request that writes', () => {
  const sent = (method: string, at: number) => ({
    request: { method },
    at: at * MS,
    outcome: { kind: 'http.response', t: (at + 3) * MS },
  })
  const baseline = {
    from: 1000 * MS,
    during: [sent('POST', 1000), sent('POST', 1500), sent('GET', 2000)],
  } as ScenarioResult
  const crash: Injected = { at: 1200 * MS, kind: 'crash', id: 'a', process: 'api', restartAfter: MS }
  const times = [1, 2, 3, 4].map((seed) => aimCrash(seed, [crash], baseline)![0]!.at / MS)
  expect(times.filter((at) => at >= 500 && at <= 503)).toHaveLength(4)
  expect(new Set(times).size).toBe(4)
  expect(aimCrash(1, [], baseline)).toBeNull()
})
