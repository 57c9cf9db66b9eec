import type { EventOf, LabEvent } from '../../contract/events.ts'
import type { TimeMark } from '../../contract/figure.ts'
import { groupBy } from '../../lib/group-by.ts'
import { faults } from '../reducers/faults.ts'
import { toMs, type Window } from './calls.ts'

const SIGKILL = 137

/** Lists the faults of a run, its kubectl commands, and the ends and restarts of its processes. */
export const listMarks = (events: readonly LabEvent[], window: Window): TimeMark[] => [
  ...markFaults(events, window),
  ...markProcesses(events, window),
  ...events.flatMap((event) =>
    event.t >= window.from && event.kind === 'command' && event.command.type === 'kubectl'
      ? { at: toMs(event.t, window), label: `kubectl ${event.command.args.slice(0, 2).join(' ')}`, isFault: false }
      : [],
  ),
]

function markFaults(events: readonly LabEvent[], window: Window): TimeMark[] {
  return faults.apply(faults.create(), events).all.flatMap(({ id, spec, armedAt, clearedAt }) => {
    const mark = { at: Math.max(0, toMs(armedAt, window)), label: id, isFault: true }
    // What this fault does is a crash, which has its own mark.
    if (spec.type === 'restart') return []
    if (spec.type === 'poison') return armedAt < window.from ? [] : mark
    return (clearedAt ?? Infinity) <= window.from ? [] : { ...mark, until: toMs(clearedAt ?? window.to, window) }
  })
}

function markProcesses(events: readonly LabEvent[], window: Window): TimeMark[] {
  // A pod's own name means nothing to a reader.
  const pods = new Map<string, string>()
  const ended = new Set<string>()
  const marks = events.flatMap((event): TimeMark[] => {
    if (event.kind === 'cluster.pod') pods.set(event.process, `${event.workload} pod`)
    if (event.kind === 'process.exit') ended.add(event.process)
    const isRestart = event.kind === 'process.start' && ended.has(event.process)
    const what = event.kind === 'process.exit' ? endOf(event) : isRestart ? 'restarts' : ''
    if (event.t < window.from || what === '') return []
    const label = `${pods.get(event.process) ?? event.process} ${what}`
    return [{ at: toMs(event.t, window), label, isFault: what === 'crashes' || what === 'is killed' }]
  })
  return [...groupBy(marks, ({ at, label }) => `${Math.round(at)} ${label}`).values()].map(([mark, ...more]) =>
    more.length === 0 ? mark! : { ...mark!, label: `${mark!.label} × ${more.length + 1}` },
  )
}

const endOf = ({ cause, code }: EventOf<'process.exit'>): string =>
  cause !== 'stop' && cause !== 'exit' ? 'crashes' : code === SIGKILL ? 'is killed' : 'exits'
