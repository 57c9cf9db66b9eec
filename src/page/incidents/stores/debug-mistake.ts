import { waitForRun } from '../../lab/stores/run/wait-for-run.ts'
import type { IncidentStores } from './open-lab.ts'
import { RELEASE } from './response.ts'

/** [IP5] Replays the release, and opens the debugger where its mistake did the harm. */
export async function debugMistake({ response, run, ui, workspace }: IncidentStores): Promise<void> {
  const { file, debug } = response.getState().open.incident.cause
  // Even if the panels show the release, the learner may have stopped its lab or changed its course.
  await response.getState().show(RELEASE)
  await waitForRun(run, ({ status }) => status !== 'running' && status !== 'starting')
  if (response.getState().shown !== RELEASE || run.getState().status !== 'paused') return
  workspace.getState().show(file)
  ui.getState().debug(debug.seq, debug.at)
}
