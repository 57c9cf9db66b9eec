import type { Aside, WorkedOn } from '../contract/events.ts'
import type { Work } from '../contract/process.ts'
import type { Ns } from '../lib/time.ts'
import { toVirtualTime } from './faults/clock-skew.ts'
import type { Kernel } from './kernel.ts'
import type { Conn } from './net/connection-state.ts'
import type { ProcessState } from './state.ts'

/**
 * Translates what a process was working on for the `aside` of an event: a process has its own numbers for connections,
 * the log has others. This changes nothing in a run.
 */
export function resolveWork(k: Kernel, process: ProcessState, work: Work | undefined): WorkedOn | undefined {
  const conn = work === undefined ? undefined : process.accepted[work.fd / 2 - 1]
  return conn === undefined ? undefined : [conn, Math.min(k.state.now, toVirtualTime(process.clock, work!.at))]
}

export const toAside = (work: WorkedOn | undefined): Aside | undefined => (work === undefined ? undefined : { work })

/** Says for which command or work a fault has hit a connection. */
export const asideOfHit = ({ request }: Conn, work: WorkedOn | undefined): Aside | undefined =>
  request ? { request } : toAside(work)

/** The most sends to remember for a connection. Earlier data may still be on its way when more is sent. */
const SENDS = 32

/** Remembers what a caller was working on when it sent data, until the data has arrived. */
export function noteSend(conn: Conn, sent: Ns, work: WorkedOn | undefined): void {
  if (work === undefined) return
  conn.sends.push({ sent, work })
  if (conn.sends.length > SENDS) conn.sends.shift()
}

export const workSentAt = ({ sends }: Conn, at: Ns): WorkedOn | undefined =>
  sends.findLast(({ sent }) => sent === at)?.work

/**
 * Notes that a process is still working on a request although the other end has gone. The next event reports it if that
 * end had given up.
 */
export function noteAbandonedWork({ state }: Kernel, work: WorkedOn | undefined): void {
  if (work === undefined || !state.abandoned.has(work[0])) return
  const known = state.unwanted.find(([conn, by]) => conn === work[0] && by === work[1])
  if (known) known[2] = state.now
  else state.unwanted.push([...work, state.now])
}
