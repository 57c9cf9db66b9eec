import { computeFileEdits } from '../../../shared/stores/files.ts'
import { servicesTouchedBy } from '../../../../lab/reload/affected-services.ts'
import type { RunContext } from './context.ts'
import { goBack, momentInView } from './go-back.ts'
import { filesAfter } from './past-run.ts'
import { isProcessDown, prepareReload } from '../../../../lab/reload/reload-plan.ts'
import { countPastEvents, toTravelTarget } from './time-travel.ts'

/** Restarts the services that contain an edited file, unless that is no longer wanted once it is planned. */
export async function restartEditedServices(context: RunContext, isWanted: () => boolean): Promise<readonly string[]> {
  const { current, inputs, ports, get, set } = context
  const { lab, pace, held, began } = get()
  // A replay contains the edits that were made then.
  if (current.run === null || lab === null || pace.mode === 'until') return []
  const files = inputs.files()
  const edited = Object.keys(computeFileEdits(current.deployed, files))
  if (held.length === 0 && edited.length === 0) return []
  // If a service uses the edited file and the learner is looking at the past, the edit applies at that moment.
  const isUsed = current.phase === 'live' && servicesTouchedBy(edited, lab, current.deployed, files).length > 0
  const past = isUsed ? momentInView(context) : null
  const running = past && began ? filesAfter(began.files, toTravelTarget(past).commands) : current.deployed
  const then = past ?? current.goal
  const events = then === null ? get().events : then.log.slice(0, countPastEvents(then))
  const plan = await prepareReload(
    { lab, running, files, isDown: (name) => isProcessDown(events, name) },
    ports.runtime,
  )
  if (!isWanted() || current.run === null) return []
  if (past !== null && plan.restart.length === 0) {
    set({ held: plan.held })
    return []
  }
  if (past !== null) goBack(context, past)
  current.deployed = plan.running
  set({ held: plan.held, earlier: [] })
  for (const process of plan.restart) get().send({ type: 'restart', process, files: plan.files })
  return plan.restart
}
