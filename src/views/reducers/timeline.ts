import type { EventOf, LabEvent } from '../../contract/events.ts'
import type { Ns } from '../../lib/time.ts'
import { applyLoadEvent } from './request-lanes.ts'
import { reducer } from './reducer.ts'
import { emptyTimeline, type MarkKind, type TimelineView } from './timeline-view.ts'

export const timeline = reducer<TimelineView>(emptyTimeline, (state, event) => {
  state.end = event.t
  const kind = markOf(event)
  if (kind) {
    state.rows[kind].t.push(event.t)
    state.rows[kind].seq.push(event.seq)
  }
  applyLoadEvent(state.load, event)
  if (event.kind === 'process.blocked') block(state, event)
  if (event.kind === 'process.start') begin(state, event.process, event.t, true)
  if (event.kind === 'process.exit') begin(state, event.process, event.t, false)
  if (event.kind === 'cluster.rollout') roll(state, event)
  // Nothing is down while a pod stays away that was meant to end.
  if (event.kind === 'cluster.pod' && (event.status === 'Deleted' || event.status === 'Completed')) retire(state, event)
})

function markOf(event: LabEvent): MarkKind | null {
  switch (event.kind) {
    case 'http.request':
    case 'bus.produce':
      return 'request'
    case 'bus.dead':
    case 'bus.error':
      return 'error'
    case 'http.response':
      return event.status >= 500 ? 'error' : null
    case 'http.failed':
    case 'client.failed':
    case 'net.refused':
    case 'world.missing':
      return 'error'
    case 'fault.hit':
      return 'hit'
    case 'fault.arm':
      return 'arm'
    case 'fault.clear':
      return 'clear'
    case 'process.start':
      return event.generation > 1 ? 'restart' : 'start'
    case 'process.ready':
      return 'ready'
    case 'process.unhealthy':
      return 'unhealthy'
    case 'process.exit':
      return event.cause === 'stop' || (event.cause === 'exit' && event.code === 0) ? 'stop' : 'crash'
    case 'problem':
      return 'problem'
    case 'process.blocked':
      return 'blocked'
    case 'cluster.rollout':
      return event.revision > 1 ? 'rollout' : null
    case 'command':
      return 'command'
    default:
      return null
  }
}

function begin(state: TimelineView, process: string, t: Ns, up: boolean): void {
  const spans = state.lives.get(process) ?? []
  const last = spans.at(-1)
  if (last) last.to = t
  spans.push({ process, up, from: t, to: null })
  state.lives.set(process, spans)
}

function retire({ lives }: TimelineView, { process }: EventOf<'cluster.pod'>): void {
  const spans = lives.get(process)
  if (spans?.at(-1)?.up === false) spans.pop()
}

function roll({ rollouts }: TimelineView, { deployment, revision, image, state, t }: EventOf<'cluster.rollout'>): void {
  const open = rollouts.findLast((span) => span.deployment === deployment && span.to === null)
  if (open?.revision === revision) return void Object.assign(open, { state, to: state === 'complete' ? t : null })
  if (open) Object.assign(open, { state: open.state === 'stalled' ? open.state : 'replaced', to: t })
  if (revision > 1 && state === 'started') rollouts.push({ deployment, revision, image, from: t, to: null, state })
}

function block(state: TimelineView, { process, since, t, what, seq }: EventOf<'process.blocked'>): void {
  const spans = state.blocked.get(process)
  const span = { process, from: since, to: t, what, seq }
  if (spans) spans.push(span)
  else state.blocked.set(process, [span])
}
