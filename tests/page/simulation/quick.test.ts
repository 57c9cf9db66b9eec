import { expect, it } from 'vitest'
import { explore } from './explore.ts'
import { REGRESSIONS } from './regressions.ts'
import { replay } from './simulate.ts'
import { launchStores } from './stores/launch.ts'

it('[U89] [U90] [U91] [U92] [U93] the stores keep the laws for 600 random steps', async () => {
  const { violations, taken } = await explore(launchStores, 1, 600)
  expect(violations.join('\n\n')).toBe('')
  expect(Object.keys(taken).length).toBeGreaterThan(30)
})

it.each(Object.entries(REGRESSIONS))('%s breaks no law', async (_name, steps) => {
  expect(await replay(launchStores, 1, steps)).toEqual({ seed: 1, steps, violation: null })
})
