import type { WorldCommand } from '../../contract/commands.ts'
import { nsToMs, type Ns } from '../../lib/time.ts'
import { dependents, type Entry } from './causal-trace.ts'

/** One departure from the undisturbed run, made after `position` kernel events. */
export type Deviation = { position: number; t: Ns; words: string } &
  /** `unsent`: the process dies during its next step, after it has written its files and before it sends anything. */
  (
    | { kind: 'crash'; process: string; restartAfter: Ns; unsent?: true }
    | { kind: 'delay'; conn: number; to: 0 | 1; ns: Ns }
  )

export function toDeviationCommands(deviation: Deviation): WorldCommand[] {
  if (deviation.kind === 'delay') return [{ type: 'delay', conn: deviation.conn, to: deviation.to, ns: deviation.ns }]
  const { process, restartAfter, unsent } = deviation
  if (unsent) return [{ type: 'crash', process, unsent }]
  return [{ type: 'crash', process }, ...restartOf(process, restartAfter)]
}

/** `after` is 0 for a pod, which its kubelet restarts. */
const restartOf = (process: string, after: Ns): WorldCommand[] =>
  after === 0 ? [] : [{ type: 'restart', process, delay: nsToMs(after) }]

/** The commands that follow once the process has been killed. */
export function commandsAfter(deviation: Deviation): WorldCommand[] {
  if (deviation.kind === 'delay' || !deviation.unsent) return []
  return restartOf(deviation.process, deviation.restartAfter)
}

/** The deviations to try along a run, and how many are skipped because they cannot make a difference. */
interface Decisions {
  crashes: Deviation[]
  delays: Deviation[]
  commuting: number
  silent: number
}

export interface Bounds {
  from: number
  until: Ns
  mayCrash: (process: string) => boolean
  supervisor: Supervisor
}

/** The supervisor that restarts crashed services. It checks at regular intervals, counted from `from`. */
interface Supervisor {
  from: Ns
  every: Ns
  /** Whether it leaves this process to a kubelet. */
  skips?(process: string): boolean
}

const nextLook = ({ from, every }: Supervisor, t: Ns): Ns => from + (Math.floor((t - from) / every) + 1) * every

/** Every crash point, and every pair of messages that could have arrived in the other order, from `from` on. */
export function listDecisionPoints(entries: readonly Entry[], bounds: Bounds): Decisions {
  const window = entries.filter((entry) => entry.t <= bounds.until)
  const crashes = crashPoints(window, bounds)
  const { delays, commuting } = reorders(window, bounds)
  return { crashes: crashes.points, silent: crashes.silent, delays, commuting }
}

/**
 * The points at which a process can be killed: after each of its steps, and between writing to its volumes and sending.
 * A step without visible effect needs no crash point if no other process has run since the last one.
 */
function crashPoints(
  entries: readonly Entry[],
  { from, mayCrash, supervisor }: Bounds,
): { points: Deviation[]; silent: number } {
  const points: Deviation[] = []
  let silent = 0
  let lastToStep = ''
  for (const { stepped, position, t } of entries) {
    if (stepped === null) continue
    const { process, visible, did, torn } = stepped
    const same = !visible && lastToStep === process
    lastToStep = process
    if (position < from || !mayCrash(process)) continue
    const restartAfter = supervisor.skips?.(process) ? 0 : nextLook(supervisor, t) - t
    const crash = { kind: 'crash', t, process, restartAfter } as const
    if (torn !== null)
      points.push({ ...crash, position, unsent: true, words: `crash ${process}, which has just ${torn}` })
    if (same) silent++
    else
      points.push({
        ...crash,
        position: position + 1,
        words: `crash ${process}${did === '' ? '' : `, which has just ${did}`}`,
      })
  }
  return { points, silent }
}

/**
 * Messages that reach different processes commute. If messages reach one process over different connections, each may
 * arrive after any later one, unless it caused that one.
 */
function reorders(entries: readonly Entry[], { from }: Bounds): { delays: Deviation[]; commuting: number } {
  const delays: Deviation[] = []
  let commuting = 0
  entries.forEach((first, i) => {
    if (first.kind !== 'arrival' || first.position < from) return
    const depends = dependents(entries, i)
    let last: Ns = -1
    for (let j = i + 1; j < entries.length; j++) {
      const second = entries[j]!
      if (second.kind !== 'arrival' || depends[j] || second.conn === first.conn) continue
      if (second.p !== first.p) {
        commuting++
        continue
      }
      const ns = second.t - first.t + 1
      // Messages that arrive at the same instant are overtaken together.
      if (second.t === last) continue
      last = second.t
      delays.push({
        kind: 'delay',
        position: first.position,
        t: first.t,
        conn: first.conn,
        to: first.to,
        ns,
        words: `${first.words} comes after ${second.words}`,
      })
    }
  })
  return { delays, commuting }
}
