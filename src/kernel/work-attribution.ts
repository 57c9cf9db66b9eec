import type { Aside, WorkedOn } from '../contract/events.ts'
import type { Ns } from '../lib/time.ts'
import type { Kernel } from './kernel.ts'
import type { Conn } from './net/connection-state.ts'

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
