import { getHelpLimit } from '../../../../contract/help.ts'
import type { Lesson } from '../../../../contract/lesson.ts'
import { buildStarterFiles } from '../../../../contract/milestones.ts'
import type { ChecksState } from '../../../lab/stores/checks.ts'
import type { OwnRun } from '../../../lab/stores/own-run.ts'
import { computeFileEdits } from '../../../shared/stores/files.ts'
import { hasFailed } from '../../../shared/stores/progress/check-summary.ts'
import type { CodeKind, LocatorPorts } from './types.ts'

/** [G72] Starts a search for the mistake after each Check that fails, for as long as the run is open. */
export function locateMistakes(own: OwnRun<LocatorPorts>, kind: CodeKind): void {
  const { store } = own.checks
  const locate = async (state: ChecksState): Promise<void> => {
    if (!own.ports.locate || !canLocate(own.inputs.lesson, kind, state)) return
    store.setState({ locating: { location: null, isOver: false } })
    const { startLocating } = await import('./locating.ts')
    if (state.request === store.getState().request) startLocating(own, kind)
  }
  const stop = store.subscribe((state, { status }) => {
    // The page itself reports code that it cannot load.
    if (state.status !== status) locate(state).catch(() => store.setState({ locating: null }))
  })
  own.closed.addEventListener('abort', stop)
}

/** There has to be Python of the learner's that starts, and fails a check. */
function canLocate(lesson: Lesson, kind: CodeKind, { status, results, request }: ChecksState): boolean {
  if (status !== 'done' || !hasFailed({ results }) || results.some(({ notStarted }) => notStarted)) return false
  const written = computeFileEdits(kind === 'lesson' ? buildStarterFiles(lesson) : {}, request!.run.files)
  return getHelpLimit(lesson) !== 'hint' && Object.keys(written).some((path) => path.endsWith('.py'))
}
