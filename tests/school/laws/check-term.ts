import { prepare } from './actions.ts'
import { expectAgreement } from './agreement.ts'
import type { Campus } from './campus.ts'
import { checkAction, take } from './check-action.ts'
import { expectDownloadAgrees } from './download.ts'
import { happen } from './events.ts'
import { expectNoWorse } from './no-worse.ts'
import { Play, unlessRefused } from './play.ts'
import { askForAllWork } from './privacy.ts'
import { isAction, type Event, type Step, type Term } from './steps.ts'
import type { Tally } from './tally.ts'
import { areRelated, compareWithTwin, lasts, listTwinSteps } from './twin.ts'

async function checkEvent(play: Play, event: Event, tally: Tally): Promise<void> {
  const act = () => happen(play, event)
  if (!('quality' in event) && event.kind !== 'grader works') return act()
  tally.add('more work', (await expectNoWorse(play, event, '[SC158] more work', act)).hasRisen)
}

/** Checks each step's laws as it goes. */
async function playOriginal(campus: Campus, { steps }: Term, tally: Tally): Promise<Play> {
  const play = new Play(campus, false)
  const undoings = new Map<Step, () => Promise<boolean>>()
  const undoBefore = async (next?: Step): Promise<void> => {
    for (const [step, undo] of undoings) {
      if (next && !areRelated(step, next)) continue
      tally.add('undoing later', await undo())
      undoings.delete(step)
    }
  }
  await play.begin()
  for (const [place, step] of steps.entries()) {
    await undoBefore(step)
    await play.beginStep(place)
    const result = await unlessRefused(isAction(step) ? checkAction(play, step, tally) : checkEvent(play, step, tally))
    if (result) undoings.set(step, result)
    tally.add(step.kind, result !== null)
  }
  await undoBefore()
  return play
}

async function playTwin(campus: Campus, term: Term): Promise<Play> {
  const play = new Play(campus, true)
  async function act(step: Step): Promise<void> {
    if (!isAction(step)) return happen(play, step)
    const request = await prepare(play, step)
    if (lasts(step)) await take(play, request)
  }
  await play.begin()
  for (const [place, step] of listTwinSteps(term)) {
    await play.beginStep(place)
    await unlessRefused(act(step))
  }
  return play
}

/** Plays a term and its twin, and throws if a law fails. */
export async function checkTerm(campus: Campus, term: Term, tally: Tally): Promise<void> {
  await campus.clear()
  const play = await playOriginal(campus, term, tally)
  await expectAgreement(play, tally)
  await expectDownloadAgrees(play, tally)
  await askForAllWork(play, tally)
  await compareWithTwin(play, await playTwin(campus, term), term, tally)
}
