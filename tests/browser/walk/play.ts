import { WALKS } from '../../lessons/walks.ts'
import { SLOW } from '../page.ts'
import { expect, test, type Page } from '../test.ts'
import { HeldLab } from './held-lab.ts'
import { Learner } from './learner.ts'
import { planOf, type Move } from './plan.ts'
import { SIGHTS } from './sights.ts'
import type { Witness } from './witness.ts'

/**
 * [U44] Plays the open lesson. A brief run leaves out Check, because the lesson's tests in Node grade the same solution.
 */
export async function play(page: Page, id: string, witness: Witness): Promise<void> {
  const lab = await HeldLab.of(page)
  const lesson = await lab.lesson()
  const plan = planOf(lesson, WALKS[id]!, SIGHTS[id] ?? [])
  const learner = new Learner(page, lab, lesson, witness)
  let files = 'starter'

  const at = (place: string, action: () => Promise<void>): Promise<void> => {
    witness.place = `${place}, with the ${files}`
    return test.step(place, action)
  }
  const make = async (moves: Move[]): Promise<void> => {
    for (const move of moves) {
      const step = move.link === undefined ? '' : `step "${lesson.steps![move.link.step]!.title}", `
      await at(`${step}${move.verb} ${move.name}`, () => learner.make(move))
    }
  }

  await witness.looksAround()
  await at('Run', () => learner.run())
  await make(plan.start)
  if (!lesson.isSitting) {
    await at('pasting the solution', () => learner.solve())
    files = 'solution'
    await at('Run again', () => learner.run())
    await make(plan.solution)
  }
  for (const moves of Map.groupBy(plan.rest, ({ link }) => link!.step).values()) {
    await at('clearing the faults', () => learner.clearFaults())
    await make(moves)
  }
  if (!lesson.isSitting) await at('Check', () => learner.check())
  for (const failure of learner.failedChecks) await witness.reports(failure)
  await at('at the end', () => witness.seesTicks())
  if (lesson.isSitting) await at('the first screen of the sitting', () => beginSitting(page, witness))
}

async function beginSitting(page: Page, witness: Witness): Promise<void> {
  const button = (name: string) => page.getByRole('button', { name, exact: true })
  await page.getByRole('button', { name: /^Start the (drill|exam)…$/ }).click()
  await page.getByLabel(/^Seed/).fill('7')
  await button('Begin').click()
  await expect(button('Hand in…')).toBeEnabled({ timeout: 3 * SLOW.timeout })
  await witness.sees('the mailbox', '[aria-label="Sitting"] [role="tabpanel"]')
  await witness.sees('the button to hand in', '[aria-label="Sitting"] button', /Hand in/)
  await witness.looksAround()
}
