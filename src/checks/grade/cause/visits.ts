import { isIdleLine } from '../../../lib/idle-line.ts'
import type { Ns } from '../../../lib/time.ts'
import type { Line, Sources } from './learner-sources.ts'
import type { Observation } from './observations.ts'

/** A moment of a replay. `index` is a place among its observations, and `seq` that of the next event. */
interface Moment {
  index: number
  seq: number
  t: Ns
}

/** The stay of a task or thread in one line, including the time for which it waits there. */
export interface Visit {
  process: string
  task: number
  conn: number | undefined
  /** The learner's lines that lead to it, and at last the line itself. */
  stack: Line[]
  from: Moment
  to: Moment
}

const NEVER: Moment = { index: Infinity, seq: Infinity, t: Infinity }

export const getVisitedLine = ({ stack }: Visit): Line => stack.at(-1)!
export const isIdle = (visit: Visit): boolean => isIdleLine(getVisitedLine(visit).text)

/** Returns the visits in the order in which they began. */
export function listVisits(observations: readonly Observation[], sources: Sources): Visit[] {
  const visits: Visit[] = []
  const current = new Map<string, Visit>()
  for (const [index, one] of observations.entries()) {
    if (one.kind !== 'line' && one.kind !== 'leave') continue
    const { process, task, conn, seq, t } = one
    const [key, from] = [`${process} ${task}`, { index, seq, t }]
    const before = current.get(key)
    if (before) before.to = from
    current.delete(key)
    const stack = one.stack.flatMap(([file, line]) => sources.at({ process, file, line }) ?? [])
    if (stack.length === 0) continue
    const visit = { process, task, conn, stack, from, to: NEVER }
    current.set(key, visit)
    visits.push(visit)
  }
  return visits
}
