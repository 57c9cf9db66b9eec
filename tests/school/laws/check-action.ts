import { expect } from 'vitest'
import type { Effect } from '../../../src/contract/school-actions.ts'
import type { OwnStanding } from '../../../src/contract/school-learner.ts'
import { prepare, type Request } from './actions.ts'
import { idOf } from './campus.ts'
import { expectEffect, expectEffectOnPage, readFigures } from './effects.ts'
import { expectGradesKept } from './moves.ts'
import { expectNoWorse } from './no-worse.ts'
import { nameOf, Refusal, unlessRefused, type Play } from './play.ts'
import type { Action, Step } from './steps.ts'
import type { Tally } from './tally.ts'

/** The laws about one action of an instructor. */

export async function take(play: Play, { method, address, body, fact, onTaken }: Request): Promise<Effect> {
  const effect = await play.send<Effect>('instructor', method, address, body)
  if (fact) play.secrets.facts.push(fact)
  onTaken?.()
  return effect
}

/** Everything that concerns the step on its learner's pages, and both gradebooks. */
async function look(play: Play, { who, lesson }: Step): Promise<object> {
  const [path, id] = [play.pathOf(who), idOf(lesson)]
  const pages = ['standings', 'offers', lesson === 'exam' ? 'exams' : `feedback/${id}`].map((page) => `${path}/${page}`)
  const seen: Record<string, unknown> = { gradebook: await play.gradebook() }
  for (const address of [...pages, `/api/account/submissions/${id}`])
    seen[address] = await unlessRefused(play.read(who, address))
  return seen
}

/** [SC159] [SC164] Takes an action under whichever law is about its kind. */
async function takeUnderLaw(play: Play, action: Action, request: Request, tally: Tally): Promise<Effect> {
  let effect!: Effect
  const act = async () => void (effect = await take(play, request))
  if (request.isRaise) {
    const { hasRisen, hadPassed } = await expectNoWorse(play, action, '[SC159] raised points', act)
    tally.add('raised points', hasRisen)
    tally.add('raised points beside a pass', hasRisen && hadPassed)
  } else await (request.fact?.kind === 'leaving' ? expectGradesKept(play, action, act, tally) : act())
  return effect
}

const preview = (play: Play, { method, address, body }: Request): Promise<Effect> =>
  play.send<Effect>('instructor', method, address, { ...body, isPreview: true })

async function previewOnly(play: Play, action: Action, request: Request, tally: Tally): Promise<void> {
  const before = await look(play, action)
  const { learners } = await preview(play, request)
  expect(await look(play, action), `[SC161] what ${nameOf(action.who)} sees after a preview`).toEqual(before)
  tally.add('preview changes nothing', learners.length > 0)
}

async function previewAndTake(play: Play, action: Action, request: Request, tally: Tally): Promise<void> {
  const { who } = action
  const readPage = () => unlessRefused(play.read<OwnStanding[]>(who, `${play.pathOf(who)}/standings`))
  const [figures, page] = [await readFigures(play), await readPage()]
  const previewed = await unlessRefused(preview(play, request))
  const effect = await unlessRefused(takeUnderLaw(play, action, request, tally))
  expect(previewed, '[SC161] the preview of an action').toEqual(effect && { ...effect, action: null })
  if (effect === null) throw new Refusal('so was the preview')
  expectEffect(effect, figures, await readFigures(play))
  if (page && request.fact?.kind !== 'leaving') expectEffectOnPage(effect, who, page, (await readPage())!)
  tally.add('preview is the effect', effect.learners.length > 0)
}

/** Takes an action, and returns a function that undoes it. The school may not refuse that. */
async function takeForNow(play: Play, action: Action, request: Request, tally: Tally) {
  const [path, figures] = [play.pathOf(action.who), await readFigures(play)]
  const effect = await takeUnderLaw(play, action, request, tally)
  expectEffect(effect, figures, await readFigures(play))
  tally.add('effect is exact', effect.learners.length > 0)
  return async (): Promise<boolean> => {
    const before = await readFigures(play)
    const undone =
      effect.action &&
      (await play.send<Effect>('instructor', 'POST', `${path}/actions/${effect.action}/undo`, {}).catch((error) => {
        throw new Error(`[SC160] an action cannot be undone: ${error}`)
      }))
    play.secrets.facts = play.secrets.facts.filter((fact) => fact !== request.fact)
    request.onUndone?.()
    if (undone) expectEffect(undone, before, await readFigures(play))
    return effect.learners.length > 0
  }
}

/** Returns a function that undoes the action, if that is to happen later. It says whether any grade had changed. */
export async function checkAction(play: Play, action: Action, tally: Tally): Promise<(() => Promise<boolean>) | void> {
  const request = await prepare(play, action)
  switch (action.fate) {
    case 'only previewed':
      return previewOnly(play, action, request, tally)
    case 'previewed and taken':
      return previewAndTake(play, action, request, tally)
    case 'taken':
      return void (await takeUnderLaw(play, action, request, tally))
    case 'undone later':
      return takeForNow(play, action, request, tally)
    case 'undone': {
      const before = await look(play, action)
      const undo = await takeForNow(play, action, request, tally)
      tally.add('undoing', await undo())
      expect(await look(play, action), `[SC160] what ${nameOf(action.who)} sees after an undoing`).toEqual(before)
    }
  }
}
