import { useLocation } from 'wouter'
import type { FigurePanel } from '../../contract/figure.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { toast } from '../design/index.ts'
import { useLessonStores } from '../lab/index.ts'
import { useAppStores } from '../shared/hooks.tsx'
import { FOLDER_LINK_ID } from '../shared/stores/reserved-lesson-ids.ts'
import { askAboutSolution } from './stores/solution-question.ts'

/** [D93] Returns a function that opens a figure's run like a shared one, which leaves the learner's files alone. */
export function useFigureRun(): (panel: FigurePanel) => void {
  const [app, stores] = [useAppStores(), useLessonStores()]
  const [, navigate] = useLocation()
  async function open({ run, drawing }: FigurePanel): Promise<void> {
    const { writeLink, sandbox } = await stores.run.getState().replays.ports.links!()
    const figure = drawing.is === 'backlog' ? 'bus' : 'traces'
    const path = writeLink({ ...run!, sandbox, figure })
    // A draft or a shared lesson may have no address to come back to.
    if (run!.lesson === FOLDER_LINK_ID) window.open(`#${path}`, '_blank', 'noopener')
    else navigate(path)
  }
  return (panel) => {
    const proceed = (): void =>
      void open(panel).catch((error: unknown) =>
        toast(`The run could not be opened. ${getErrorMessage(error)}`, 'failed'),
      )
    if (panel.hasSolution && stores.kind !== 'draft') askAboutSolution(app, stores, 'figure', proceed)
    else proceed()
  }
}
