import { computeFileEdits } from '../../../shared/stores/files.ts'
import type { RunContext } from './context.ts'
import { filesAfter } from './past-run.ts'
import { isLive, isSpeed } from './state.ts'
import { toTravelTarget, type PastMoment } from './time-travel.ts'

/** The earlier moment that the learner is looking at, if the services can go back to it. */
export const momentInView = ({ inputs, get }: RunContext): PastMoment | null =>
  get().canGoBack ? (inputs.past?.() ?? null) : null

/** Takes the services back to an earlier moment, so that the next action applies there. */
export function goBack(context: RunContext, to = momentInView(context)): void {
  const { current, inputs, sockets, get, set } = context
  const { began, pace, canGoBack } = get()
  const { run } = current
  if (to === null || current.phase !== 'live' || !run?.goTo || !canGoBack || began === null || !isLive(get())) return
  const target = toTravelTarget(to)
  current.returnTo(to)
  sockets.cut()
  run.goTo(target)
  if (!isSpeed(pace)) set({ pace: { mode: 'paused' }, status: 'paused' })
  current.deployed = filesAfter(began.files, target.commands)
  set({ earlier: Object.keys(computeFileEdits(current.deployed, inputs.files())), held: [] })
}
