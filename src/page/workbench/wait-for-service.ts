import { ENDPOINTS_LAG } from '../../contract/cluster.ts'
import { SECOND } from '../../lib/time.ts'
import { isReloading } from '../lab/stores/run/reload-progress.ts'
import { isStarting, isLive, type LessonStores, type RunState } from '../lab/index.ts'

const MAX_START_NS = 30 * SECOND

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
  if (!isLive(state)) return 'never'
  if (service !== '' && isReloading(state.reload, state.events, state.clock.now)) return 'later'
  const isOwn = state.lab?.services.some(({ name, workload }) => name === service && !workload) ?? false
  if (!isOwn && service !== '' && state.lab?.cluster) return isClusterUp(state, service) ? 'now' : 'later'
  return !isOwn || hasComeUp(state, service) ? 'now' : 'later'
}

/** Whether the Service has had an endpoint, or waiting for one is unlikely to help. */
function isClusterUp({ events, clock }: RunState, host: string): boolean {
  if (clock.now > MAX_START_NS) return true
  const service = host.split('.')[0]
  if (events.some((event) => event.kind === 'cluster.endpoints' && event.service === service && event.pods.length > 0))
    return true
  const pods = [
    ...new Map(events.flatMap((event) => (event.kind === 'cluster.pod' ? [[event.process, event]] : []))).values(),
  ]
  return (
    pods.some(({ status }) => /Err|BackOff/.test(status)) ||
    pods.every(
      ({ ready, status, t }) => (ready || status === 'Completed') && clock.now > t + ENDPOINTS_LAG.most * SECOND,
    )
  )
}

function hasComeUp({ events }: RunState, service: string): boolean {
  const own = new Set(
    events.flatMap((event) => (event.kind === 'process.start' && event.service === service ? [event.process] : [])),
  )
  return events.some(
    (event) => (event.kind === 'process.ready' || event.kind === 'process.exit') && own.has(event.process),
  )
}
