import path from 'node:path'
import { planMoves, type Move } from '../../../src/authoring/text/moves.ts'
import { playSteps } from '../../../src/authoring/text/play-steps.ts'
import type { TextLink } from '../../../src/contract/lesson-script.ts'
import { loadLesson } from '../../../src/course/lesson/load.ts'
import { slug } from '../../../src/course/lesson/slug.ts'
import { ROOT } from '../../../src/node/system/paths.ts'
import { SLOW } from '../page.ts'
import { expect, test, type Page } from '../test.ts'
import { HeldLab } from './held-lab.ts'
import { Learner } from './learner.ts'
import { Onlooker } from './onlooker.ts'
import { SIGHTS } from './sights.ts'
import type { Witness } from './witness.ts'

const nameOf = ({ kind, target }: TextLink): string => (kind === 'request' || kind === 'fault' ? slug(target) : target)

/** [U44] Plays the open lesson with the player of `faultline check`, and looks at the page after each click. */
export async function play(page: Page, id: string, witness: Witness): Promise<void> {
  const { lesson, script = [] } = await loadLesson(path.join(ROOT, 'lessons', id))
  const lab = await HeldLab.of(page)
  const learner = new Learner(page, lab)
  const onlooker = new Onlooker(page, lab, witness)
  const unseen = new Set(SIGHTS[id])
  /** Hints are read when something has gone wrong, and Checks is empty until the end. */
  const later: (() => Promise<void>)[] = []

  await witness.looksAround()
  const look = async ({ cue, act }: Move, events: Parameters<Onlooker['seesResult']>[1]): Promise<void> => {
    const link = cue.is === 'action' ? cue.link : undefined
    const place = `lesson.md:${cue.line}${link ? `, ${nameOf(link)}` : ''}`
    const sights = [...unseen].filter((one) => link && one.link === nameOf(link) && (one.nth ?? 1) === link.nth + 1)
    for (const sight of sights) unseen.delete(sight)
    const sight = sights.find(({ again }) => !again)
    witness.place = place
    if (act) return onlooker.seesResult(act, events, link !== undefined, sight)
    if (link?.kind !== 'file' && link?.kind !== 'panel') return
    const open = (promised = sight): Promise<void> => {
      witness.place = place
      return test.step(place, () => onlooker.opens(link, promised))
    }
    for (const one of sights) if (one.again) later.push(() => open(one))
    if (link.target === 'checks' || !(await onlooker.canOpenNow(link))) later.push(() => open())
    else await open()
  }
  const mistakes = await playSteps(learner, lesson, planMoves(lesson, script).moves, look)
  for (const { line, message } of mistakes) await witness.reports(`lesson.md:${line}: ${message}`)
  for (const { link } of unseen) await witness.reports(`sights.ts names a link that the text does not have: ${link}`)

  witness.place = 'at the end'
  if (!lesson.sitting) {
    await learner.write({ ...lesson.start, ...lesson.solution })
    await onlooker.checks()
  }
  await witness.seesTicks()
  for (const open of later) await open()
  if (lesson.sitting) await beginSitting(page, witness)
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
