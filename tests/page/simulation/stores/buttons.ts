/** The buttons that the React pages offer, and the stores' actions behind them. */
import { getFileText } from '../../../../src/contract/files.ts'
import { giveHelp } from '../../../../src/page/lesson/help/stores/give-help.ts'
import { findCurrentFailure, findNextHelp } from '../../../../src/page/lesson/help/stores/help-steps.ts'
import { isLive } from '../../../../src/page/lab/stores/run/state.ts'
import type { PageStores } from '../../../../src/page/shell/stores/stores.ts'
import { confirmSolution, declineSolution } from '../../../../src/page/lesson/stores/solution-question.ts'
import type { Button, Screen } from '../browser.ts'
import { SOLVED } from './lab.ts'
import type { ProjectStores } from '../../../../src/page/playground/stores/types.ts'
import type { SittingStores } from '../../../../src/page/sittings/stores/state.ts'

export type Buttons = Partial<Record<Button, () => unknown>>

/** A dialog whose state is React's. */
export interface Question {
  about: NonNullable<Screen['question']>
  confirm(): unknown
}
type Ask = (question: Question) => void

function listLessonButtons(app: PageStores, stores: ProjectStores & SittingStores): Buttons {
  const { lesson, workspace, checks, ui } = stores
  const state = checks.getState()
  const failure = findCurrentFailure(lesson, state, undefined)
  const help = failure && findNextHelp(lesson, failure, state.locating, ui.getState().help[failure.id])
  const { files, active, edit, hold } = workspace.getState()
  const solve = () => (edit(active, `${getFileText(files, active)}${SOLVED}`), state.run())
  return {
    ...(state.status !== 'running' && { check: () => state.run(), ...(hold === 'editing' && { solve }) }),
    ...(help && ui.getState().comparison === null && { help: () => giveHelp(app, stores, failure.id, help) }),
  }
}

function listLabButtons({ run, ui }: ProjectStores & SittingStores): Buttons {
  const state = run.getState()
  const first = state.events.find(({ kind }) => kind === 'command')
  if (isLive(state)) return first ? { rewind: () => ui.setState({ cursor: first.t }) } : {}
  return { run: state.start }
}

function listSittingButtons({ sitting, run }: ProjectStores & SittingStores, ask: Ask): Buttons {
  const state = sitting!.getState()
  if (state.phase === 'paused') return { resume: () => state.resume() }
  if (state.phase === 'stuck') return { run: run.getState().start }
  if (state.phase !== 'running') return {}
  const handIn = () => ask({ about: 'hand in', confirm: () => state.handIn() })
  return { 'hand in': handIn, ...(state.pauseLeft !== 0 && { pause: () => state.pause() }) }
}

export function listDeskButtons(app: PageStores, stores: ProjectStores & SittingStores, ask: Ask): Buttons {
  if (stores.ui.getState().solutionQuestion)
    return { confirm: () => confirmSolution(app, stores), cancel: () => declineSolution(stores) }
  const { autosave, workspace, sitting, playground } = stores
  const { hold } = workspace.getState()
  return {
    ...(hold === 'reading' && { 'edit here': () => autosave.takeOver() }),
    ...(hold === 'conflict' && {
      'keep mine': () => autosave.takeOver(),
      'keep theirs': () => autosave.yieldToOther(),
    }),
    ...(sitting ? listSittingButtons(stores, ask) : listLabButtons(stores)),
    ...(!sitting && !playground && listLessonButtons(app, stores)),
  }
}

export function listAccountButtons({ school, schoolWork: work }: PageStores, ask: Ask): Buttons {
  if (!school || !work) return {}
  async function erase(agreed: readonly string[] = []): Promise<void> {
    const onlyHere = await work!.onlyHere()
    if (!onlyHere.every((what) => agreed.includes(what)))
      return ask({ about: 'erase', confirm: () => erase(onlyHere).catch(() => {}) })
    await work!.erase()
    await school!.signOut()
  }
  // The form shows what fails.
  return {
    'sign out': () => work.sync().then(() => school.signOut()),
    'sign out and erase': () => erase().catch(() => {}),
  }
}
