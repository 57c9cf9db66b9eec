import { messageOf } from '../../../src/lib/error-message.ts'
import { walkBatches } from '../../../tools/testing/batches.ts'
import { WALKS } from '../../lessons/walks.ts'
import { goToLesson, test } from '../one-tab.ts'
import { LAPTOP, SLOW } from '../page.ts'
import { expect, type Page } from '../test.ts'
import { HeldLab } from './held-lab.ts'
import { Learner } from './learner.ts'
import { planOf, type Move } from './plan.ts'
import { SIGHTS } from './sights.ts'
import { Witness } from './witness.ts'

/** Declares a test for each lesson whose id begins with `prefix`. */
export function playLessons(prefix: string): void {
  test.use({
    viewport: LAPTOP,
    actionTimeout: 30_000,
    contextOptions: { reducedMotion: 'reduce' },
  })
  test.describe.configure({ timeout: 600_000 })
  const ids = Object.keys(WALKS).filter((id) => id.startsWith(prefix))
  const batches = walkBatches(ids.length)
  for (const [i, id] of ids.entries()) {
    const batch = batches[i % batches.length]!
    test(`[U44] ${id}: what each link of the text promises is in view on a laptop (${batch})`, async ({ page }) => {
      const witness = new Witness(page, id)
      await play(page, id, witness).catch((error: unknown) => witness.reports(`cannot go on: ${messageOf(error)}`))
      if (witness.failures.length > 0) throw new Error(witness.failures.join('\n'))
    })
  }
}

async function play(page: Page, id: string, witness: Witness): Promise<void> {
  // Pyright and Ruff never arrive. They have their own tests, and would take longer than the lesson.
  await page.route(/\/editor\/[^/]+$/, () => {})
  await goToLesson(page, id)
  await page.getByRole('group', { name: 'Lab' }).waitFor()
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
