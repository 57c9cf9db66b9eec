import { SECOND, type Ns } from '../../../../lib/time.ts'
import type { LabEvent } from '../../../shared/stores/contract.ts'

/** An edit that has not been applied yet, or the servers that it restarts, from this event and moment on. */
export type Reload = 'pending' | { servers: readonly string[]; seq: number; t: Ns }

/** A server whose new code never listens must not hold up requests for ever. */
const MAX_RESTART_NS: Ns = 20 * SECOND

/** Describes a restart of these processes that begins now. Only those that have been ready will say so again. */
export const createReload = (processes: readonly string[], events: readonly LabEvent[], t: Ns): Reload => ({
  servers: processes.filter((name) => events.some(({ kind, process }) => kind === 'process.ready' && process === name)),
  seq: events.length,
  t,
})

/** Whether a request would now reach old code, or a server that is restarting with the new code. */
export function isReloading(reload: Reload | null, events: readonly LabEvent[], now: Ns): boolean {
  if (reload === null || reload === 'pending') return reload === 'pending'
  if (now > reload.t + MAX_RESTART_NS) return false
  const since = events.slice(reload.seq)
  return reload.servers.some((name) => {
    const own = since.filter(({ process }) => process === name).map(({ kind }) => kind)
    const start = own.indexOf('process.start')
    return start < 0 || !(own.includes('process.ready', start) || own.includes('process.exit', start))
  })
}
