import { MS } from '../../../../lib/time.ts'
import type { Snapshot } from '../data/values.ts'
import type { Broker, Db, Redis } from '../state.ts'
import { savePoints, setting } from './config.ts'

/** How long a child process takes to write a snapshot. The server continues meanwhile. */
const WRITING = 20 * MS

export const takeSnapshot = (state: Pick<Redis, 'dbs' | 'messages'>): Snapshot => ({
  keys: state.dbs.flatMap(keysIn),
  messages: state.messages,
})

const keysIn = (db: Db): Snapshot['keys'] =>
  [...db.keys].map(([key, { value }]) => ({ db: db.index, key, value, expireAt: db.expiring.get(key) ?? null }))

/** Starts BGSAVE, or runs SAVE, which ends at once. */
export function startSave(broker: Broker, background: boolean): void {
  const { io, state } = broker
  const { saving } = state
  saving.writing = structuredClone(takeSnapshot(state))
  saving.dirty = 0
  if (background) io.at(io.now + WRITING, { saved: true })
  else saveDone(broker)
}

export function saveDone({ io, state: { saving } }: Broker): void {
  if (saving.writing === null) return
  saving.snapshot = saving.writing
  saving.writing = null
  saving.lastSave = io.wall
}

/**
 * Starts a save if a save point is reached, or schedules the next check. `save 60 100` is due a minute after the last
 * snapshot if there were 100 changes by then.
 */
export function considerSave(broker: Broker): void {
  const { io, state } = broker
  const { saving } = state
  if (saving.dirty === 0 || saving.writing !== null) return
  const due = (savePoints(setting(state.config, 'save')) ?? [])
    .filter(({ changes }) => saving.dirty >= changes)
    .map(({ seconds }) => seconds)
  if (due.length === 0) return
  const wait = saving.lastSave + Math.min(...due) * 1000 - io.wall
  if (wait <= 0) return startSave(broker, true)
  const t = io.now + wait * MS
  if (saving.timer !== null && saving.timer.t <= t) return
  if (saving.timer !== null) io.cancel(saving.timer.id)
  saving.timer = { t, id: io.at(t, { save: true }) }
}
