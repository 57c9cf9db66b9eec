import { bytesOfEntry, isEmpty, type Kind, type Value } from '../data/values.ts'
import { db as dbOf, formatDbKey, type Broker, type Call, type Db, type Entry } from '../state.ts'
import { fail, WRONG_TYPE } from '../wire/reply.ts'
import { armExpiry } from './expiry-timer.ts'
import { notify, type EventClass } from './notify.ts'
import { emitRemoved, emitKeyRemoved } from '../events/values.ts'

/** The entry of a key. An expired one is removed now. */
export function find(at: Call, key: string, touch = true): Entry | undefined {
  const entry = peek(at, dbOf(at), key)
  if (entry === undefined) at.state.stats.misses++
  else at.state.stats.hits++
  if (entry && touch && !at.client.noTouch) used(at, entry)
  return entry
}

/** Like `find`, but does not count as an access. */
export function peek(broker: Broker, db: Db, key: string): Entry | undefined {
  const entry = db.keys.get(key)
  if (entry === undefined) return undefined
  if ((db.expiring.get(key) ?? Infinity) > broker.io.wall) return entry
  expire(broker, db, key)
  return undefined
}

/** Updates the LFU counter. The higher it is, the less likely it rises (log factor 10). */
function used({ io }: Call, entry: Entry): void {
  entry.uses = decayLfuCounter(entry, io.now)
  entry.usedAt = io.now
  if (entry.uses < 255 && io.dice() < 1 / (Math.max(0, entry.uses - FIRST_USES) * 10 + 1)) entry.uses++
}

const FIRST_USES = 5
const MINUTE = 60e9
/** The LFU counter, which falls by one each minute. */
export const decayLfuCounter = (entry: Entry, now: number): number =>
  Math.max(0, entry.uses - Math.floor((now - entry.usedAt) / MINUTE))

type Of<K extends Kind> = Extract<Value, { type: K }>

/** The value of a key. Fails if it is of another kind. */
export function read<K extends Kind>(at: Call, key: string, kind: K): Of<K> | undefined {
  const value = find(at, key)?.value
  if (value === undefined) return undefined
  return value.type === kind ? (value as Of<K>) : fail(WRONG_TYPE)
}

/** Like `read`, but creates the value if there is none. */
export function readOrCreate<K extends Kind>(at: Call, key: string, kind: K, fresh: () => Of<K>): Of<K> {
  const value = read(at, key, kind)
  if (value !== undefined) return value
  const made = fresh()
  put(at, dbOf(at), key, made)
  return made
}

/** Sets the value of a key without logging it. The expiry time stays. */
export function put(broker: Broker, db: Db, key: string, value: Value): void {
  const entry = db.keys.get(key)
  if (entry) entry.value = value
  else db.keys.set(key, { value, usedAt: broker.io.now, uses: FIRST_USES, counted: 0 })
  count(broker, db, key)
}

/** Updates the used memory after a value has changed. */
function count({ state }: Broker, db: Db, key: string): void {
  const entry = db.keys.get(key)
  if (entry === undefined) return
  const bytes = bytesOfEntry(key, entry.value)
  state.used += bytes - entry.counted
  entry.counted = bytes
}

/** Removes a key without logging it. */
export function take({ state }: Broker, db: Db, key: string): Value | undefined {
  const entry = db.keys.get(key)
  if (entry === undefined) return undefined
  state.used -= entry.counted
  db.keys.delete(key)
  db.expiring.delete(key)
  return entry.value
}

/**
 * Handles a key that a command has changed: notifies watchers, blocked clients and subscribers, and removes an empty
 * collection.
 */
export function notifyKeyChanged(at: Call, key: string, kind: EventClass, event: string): void {
  const db = dbOf(at)
  signalModifiedKey(at, db, key)
  at.wrote.push(key)
  notify(at, db.index, kind, event, key)
  const value = db.keys.get(key)?.value
  if (value !== undefined && isEmpty(value)) {
    take(at, db, key)
    notify(at, db.index, 'g', 'del', key)
  } else count(at, db, key)
}

/** Handles a changed key, whatever changed it: for snapshots, WATCH and blocked clients. */
export function signalModifiedKey({ state }: Broker, db: Db, key: string): void {
  state.saving.dirty++
  const place = { db: db.index, key }
  const name = formatDbKey(place)
  for (const fd of state.watchers.get(name) ?? []) {
    const watcher = state.clients.get(fd)
    if (watcher) watcher.touched = true
  }
  if (state.blocked.has(name)) state.ready.push(place)
}

/** Removes a key as DEL does. Returns true if it existed. */
export function remove(at: Call, key: string, event = 'del', reason = 'deleted'): boolean {
  const db = dbOf(at)
  if (!peek(at, db, key)) return false
  const value = take(at, db, key)!
  emitRemoved(at, key, value, reason, at.client.fd)
  at.wrote.push(key)
  signalModifiedKey(at, db, key)
  notify(at, db.index, 'g', event, key)
  return true
}

/** Removes an expired key. */
export function expire(broker: Broker, db: Db, key: string): void {
  const value = take(broker, db, key)
  if (value === undefined) return
  broker.state.stats.expired++
  emitKeyRemoved(broker, db.index, key, value, 'expired')
  signalModifiedKey(broker, db, key)
  notify(broker, db.index, 'x', 'expired', key)
}

export function evict(broker: Broker, db: Db, key: string, reason: string): void {
  const value = take(broker, db, key)
  if (value === undefined) return
  broker.state.stats.evicted++
  emitKeyRemoved(broker, db.index, key, value, reason)
  signalModifiedKey(broker, db, key)
  notify(broker, db.index, 'e', 'evicted', key)
}

/** Sets the wall-clock time at which a key expires; null for never. */
export function setExpiry(broker: Broker, db: Db, key: string, at: number | null): void {
  if (at === null) {
    db.expiring.delete(key)
    return
  }
  db.expiring.set(key, at)
  armExpiry(broker, at)
}
