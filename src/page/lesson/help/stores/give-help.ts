import type { HelpStep } from '../../../../contract/help.ts'
import { listLocated, withoutLines } from '../../../../contract/location.ts'
import { isSearchingFor } from './help-steps.ts'
import type { LessonStores } from '../../../lab/stores/lesson-stores.ts'
import { askAboutSolution, type Learner } from '../../stores/solution-question.ts'
import { trackRange } from '../../../lab/stores/track-lines.ts'

/** [U80] Gives a step of help with a check. The editor scrolls to a place as soon as the search has found it. */
export function giveHelp(learner: Learner, stores: LessonStores, check: string, step: HelpStep): void {
  const { checks, ui, workspace } = stores
  if (step === 'change') return showChange(learner, stores)
  ui.getState().askForHelp(check, step)
  if (step === 'hint' || step === 'directions') return
  const { files } = workspace.getState()
  const showPlace = (): void => {
    const { locating, request } = checks.getState()
    if (isSearchingFor(step, locating)) return
    stop()
    const places = locating?.location?.places ?? []
    const [place] = listLocated(step === 'line' ? places : withoutLines(places))
    // Whoever has gone on typing during the search stays where they are.
    if (place && files === workspace.getState().files)
      ui.getState().showPlace(place.file, trackRange(request!.run.files, files, place).from)
  }
  const stop = checks.subscribe(showPlace)
  showPlace()
}

function showChange(learner: Learner, stores: LessonStores): void {
  askAboutSolution(learner, stores, 'change', () => stores.ui.getState().compare({ kind: 'change' }))
}
