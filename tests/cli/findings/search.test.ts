import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { searchByRules, TOO_SHORT } from '../../../src/cli/findings/search.ts'
import type { SearchSandbox } from '../../../src/cli/search/sandbox.ts'
import type { Finding, SwarmNews } from '../../../src/contract/swarm.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

/** Searches for 10 s in a sandbox that tells this news after so many ms, and never ends. */
async function search(news: [number, SwarmNews][]) {
  const call = (_call: unknown, _schema: unknown, { tell }: { tell(one: SwarmNews): void }) =>
    new Promise(() => {
      for (const [ms, one] of news) setTimeout(tell, ms, one)
    })
  const began = Date.now()
  const sandbox = { call } as Pick<SearchSandbox, 'call'>
  const result = searchByRules(sandbox, { ms: 10_000, json: true }, async (finding) => finding).then((found) => ({
    ...found,
    ms: Date.now() - began,
  }))
  await vi.runAllTimersAsync()
  return result
}

const ran = (cause: string | null): SwarmNews => ({ kind: 'ran', seed: 1, faults: [], cause, aimsLeft: 7 })

it('[E30] a search ends on time in the middle of a run', async () => {
  const news: [number, SwarmNews][] = [
    [4000, ran(null)],
    [60_000, ran(null)],
  ]
  expect(await search(news)).toMatchObject({ ms: 10_000, runs: 1, left: 7, problems: [] })
})

it('[E30] it waits for the description of what it has proven', async () => {
  const finding = { rule: 'race', trial: { faults: [] }, recording: {} } as unknown as Finding
  const news: [number, SwarmNews][] = [
    [9000, ran('race')],
    [11_000, { kind: 'found', finding, isShortest: true }],
  ]
  expect(await search(news)).toMatchObject({ ms: 11_000, findings: [finding] })
})

it('[E30] it fails if no run has ended', async () => {
  expect(await search([])).toMatchObject({ problems: [TOO_SHORT] })
})
