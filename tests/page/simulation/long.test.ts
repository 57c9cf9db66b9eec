import { expect, it } from 'vitest'
import { useSchool } from '../../school/fixture.ts'
import { explore } from './explore.ts'
import { replay } from './simulate.ts'
import type { Step } from './steps.ts'
import { launchStores } from './stores/launch.ts'
import { enrolLearners } from './stores/school.ts'
import { IDS } from './stores/site.ts'

const { SIMULATION_STEPS = '4000', SIMULATION_SEED = '1' } = process.env
const school = useSchool([IDS['first lesson'], IDS['second lesson']])

it(
  '[U89] [U90] [U91] [U92] [U93] the stores keep the laws, on a static site and in a school',
  { timeout: 0 },
  async () => {
    const launch = async (seed: number) => launchStores(seed, seed % 4 === 0 ? await enrolLearners(school) : undefined)
    const { violations, taken } = await explore(launch, Number(SIMULATION_SEED), Number(SIMULATION_STEPS))
    console.table(taken)
    expect(violations.join('\n\n')).toBe('')
  },
)

const fill: Step = { do: 'suffer', trouble: 'fill the storage' }
const openTab: Step = { do: 'open a tab' }
const signIn = (isShared: boolean): Step => ({ do: 'sign in', learner: 'Learner Two', isShared })

it.each([
  ['after the sign-in', [signIn(false), openTab, fill]],
  ['before the sign-in', [fill, signIn(false), openTab, signIn(false)]],
  ['before the sign-in to a shared computer', [fill, signIn(true), openTab]],
])('[U92] an erasing sign-out reaches a second tab although the storage has filled %s', async (_when, first) => {
  const steps: Step[] = [
    ...first,
    { do: 'visit', place: 'account' },
    { do: 'press', button: 'sign out and erase', clicks: 1 },
  ]
  const launch = async (seed: number) => launchStores(seed, await enrolLearners(school))
  expect(await replay(launch, 5832, steps)).toEqual({ seed: 5832, steps, violation: null })
})
