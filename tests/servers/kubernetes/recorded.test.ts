import { describe, expect, it } from 'vitest'
import { recorded, simulated } from '../../../tools/kubernetes/compare.ts'
import { SCENARIOS } from '../../../tools/kubernetes/scenarios.ts'

/** To record again: `node tools/kubernetes/main.ts record` (docs/contributing/COMPARING.md). */
describe('the lab does what the real control plane did', () => {
  it.each(Object.keys(SCENARIOS))('[KU1] [KU3] [KU4] [KU5] %s', async (name) => {
    expect(await simulated(name)).toEqual(recorded(name))
  })
})
