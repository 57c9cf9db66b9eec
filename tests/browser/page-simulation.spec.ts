import { inspect } from 'node:util'
import { countKinds, describe, simulate, type Outcome } from '../page/simulation/simulate.ts'
import { launch } from './simulation/chromium.ts'
import { fixtureSite, openSchool, type School } from './simulation/sites.ts'
import { expect, test } from './test.ts'

/** SIMULATION_STEPS=2000 SIMULATION_SEED=7 searches further. Each seed is one visit, and every fourth is to a school. */
const STEPS = Number(process.env['SIMULATION_STEPS'] ?? 150)
const FIRST_SEED = Number(process.env['SIMULATION_SEED'] ?? 1)
const STEPS_OF_VISIT = 50

// The driver takes one picture at the end of each visit.
test.use({ screenshot: 'off' })

test(`[U89] [U90] [U91] [U92] [U93] ${STEPS} random steps in Chromium break no law`, async ({ browser, baseURL }) => {
  test.setTimeout(600_000 + STEPS * 10_000)
  const outcomes: Outcome[] = []
  let school: School | undefined
  try {
    for (let seed = FIRST_SEED, left = STEPS; left > 0; seed++, left -= STEPS_OF_VISIT) {
      const site = seed % 4 === 3 ? await (school ??= await openSchool(browser)).enrol() : fixtureSite(baseURL!)
      const began = performance.now()
      const outcome = await simulate(() => launch(browser, site, seed), seed, Math.min(left, STEPS_OF_VISIT)).catch(
        (error: unknown): Outcome => ({ seed, steps: [], violation: inspect(error) }),
      )
      const took = `${outcome.steps.length} steps in ${Math.round((performance.now() - began) / 1000)} s`
      outcomes.push(outcome)
      console.log(`Seed ${seed}: ${took}`, outcome.violation === null ? '' : `\n${describe(outcome)}`)
    }
  } finally {
    await school?.stop()
    console.table(countKinds(outcomes.flatMap(({ steps }) => steps)))
  }
  expect(outcomes.flatMap(({ seed, violation }) => (violation ? `Seed ${seed}: ${violation}` : []))).toEqual([])
})
