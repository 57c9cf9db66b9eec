import type { Recording } from '../../../../contract/swarm.ts'
import type { LabEvent, PanelId, RunRequest } from '../../../shared/stores/contract.ts'
import { waitForRun } from '../../../lab/stores/run/wait-for-run.ts'
import type { RunControl } from '../../../lab/stores/run/index.ts'
import type { UiStore } from '../../../lab/stores/ui.ts'

/** Replays a recording as the learner's own run, and then shows its moment in the panel that explains it best. Resolves to that event. */
export async function showRecording(
  { seed, machinesDiffer, commands, until, moment }: Recording,
  request: RunRequest,
  { store, replay }: Pick<RunControl, 'store' | 'replay'>,
  ui: UiStore,
): Promise<LabEvent | undefined> {
  await waitForRun(store, ({ status }) => status !== 'starting')
  const replaying = replay({ request: { ...request, seed, machinesDiffer }, commands, until, left: [] })
  const { runId } = store.getState()
  await replaying
  await waitForRun(store, (run) => run.runId !== runId || run.status !== 'running' || run.pace.mode !== 'until')
  const event = store.getState().events[moment.seq]
  if (store.getState().runId !== runId || event === undefined) return
  const panel = panelFor(event)
  if (panel === 'logs') ui.getState().showLogs(event.process)
  else ui.getState().showPanel(panel)
  ui.getState().setLayout('watch')
  ui.getState().select(event.seq, event.t)
  return event
}

function panelFor({ kind }: LabEvent): PanelId {
  if (kind.startsWith('http.') || kind === 'client.failed') return 'requests'
  return kind.startsWith('process.') ? 'logs' : 'events'
}
