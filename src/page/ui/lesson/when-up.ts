import { isReloading } from '../../stores/hot-reload.ts'
import { isStarting, type LessonStores, type RunState } from '../../stores/index.ts'

/** Whether a service can accept requests: `later` while it starts for the first time or takes on an edit, `never` if no lab runs. */
type Reach = 'now' | 'later' | 'never'

/**
 * Calls `settle` once. Passes true as soon as one of the service's processes is ready or has failed to start. Passes
 * false if no lab runs, or if the run ends first.
 */
export function whenUp({ run }: Pick<LessonStores, 'run'>, service: string, settle: (isUp: boolean) => void): Reach {
  const reach = reachOf(run.getState(), service)
  if (reach !== 'later') settle(reach === 'now')
  else {
    const { runId } = run.getState()
    const leave = run.subscribe((state) => {
      const now = state.runId === runId ? reachOf(state, service) : 'never'
      if (now === 'later') return
      leave()
      settle(now === 'now')
    })
  }
  return reach
}

function reachOf(state: RunState, service: string): Reach {
  if (isStarting(state)) return 'later'
  if (state.status !== 'running' && state.status !== 'paused') return 'never'
  if (service !== '' && isReloading(state.reload, state.events, state.clock.now)) return 'later'
  const isOwn = state.lab?.services.some(({ name }) => name === service) ?? false
  return !isOwn || hasComeUp(state, service) ? 'now' : 'later'
}

function hasComeUp({ events }: RunState, service: string): boolean {
  const own = new Set(
    events.flatMap((event) => (event.kind === 'process.start' && event.service === service ? [event.process] : [])),
  )
  return events.some(
    (event) => (event.kind === 'process.ready' || event.kind === 'process.exit') && own.has(event.process),
  )
}
