import { createStore, type StoreApi } from 'zustand/vanilla'
import type { Timers } from '../ports.ts'
import { retrier } from './retry.ts'
import { readJson, tryWebStorage, writeJson } from './storage.ts'
import type { TabChannel } from './types.ts'

/** [U98] JSON in localStorage. What the browser refuses can still be read in the open tabs, and is stored once it has room. */
export interface PatientStorage {
  read(this: void, key: string): unknown
  /** Returns false if the browser refuses. */
  write(key: string, value: unknown): boolean
  remove(key: string): void
  /** Tries again now, because the tab is about to close. */
  storeRefused(this: void): void
  /** Whether any value waits to be stored. */
  isWaiting: StoreApi<boolean>
}

/** The storage underneath. */
type JsonStorage = Pick<PatientStorage, 'read' | 'write' | 'remove'>

/** `over`: the stored text that the value is to replace. */
interface Refused {
  value: unknown
  over: string
}

/** What now waits under a key, if anything. With null, a new tab asks the others for all that waits. */
export type RefusalMessage = [key: string, Refused | undefined] | null

const LOCAL: JsonStorage = {
  read: readJson,
  write: writeJson,
  remove: (key) => void tryWebStorage((storage) => storage.removeItem(key)),
}

/**
 * Without `timers`, a refused value waits for the next write of its key. A key such as `exam:clock` waits as long as
 * `exam` does, because it would otherwise describe the older value.
 */
export function createPatientStorage(
  timers?: Timers,
  tabs?: TabChannel<RefusalMessage>,
  storage = LOCAL,
): PatientStorage {
  const refused = new Map<string, Refused>()
  const isWaiting = createStore(() => false)
  const retry = timers && retrier(timers, storeRefused)
  const storedText = (key: string): string => JSON.stringify(storage.read(key) ?? null)

  function report(): void {
    isWaiting.setState(refused.size > 0, true)
    if (refused.size > 0) retry?.soon()
  }
  /** What another tab has stored since is newer. */
  function waiting(key: string) {
    if (refused.has(key) && refused.get(key)!.over !== storedText(key)) refused.delete(key)
    return refused.get(key)
  }
  /** Returns whether the key has no refused value any more. */
  function flush(key: string): boolean {
    const entry = waiting(key)
    return entry === undefined || store(key, entry.value)
  }
  function store(key: string, value: unknown): boolean {
    const isStored = flush(key.replace(/:?[^:]*$/, '')) && storage.write(key, value)
    if (isStored) refused.delete(key)
    else refused.set(key, { value, over: storedText(key) })
    return isStored
  }
  function storeRefused(): void {
    for (const key of refused.keys()) flush(key)
    report()
  }
  function change<T>(key: string, action: () => T): T {
    const wasWaiting = refused.has(key)
    const result = action()
    if (wasWaiting || refused.has(key)) tabs?.post([key, refused.get(key)])
    report()
    return result
  }

  tabs?.listen((message) => {
    if (message === null) return refused.forEach((entry, key) => tabs.post([key, entry]))
    const [key, entry] = message
    if (entry) refused.set(key, entry)
    else refused.delete(key)
    report()
  })
  tabs?.post(null)
  return {
    isWaiting,
    storeRefused,
    read: (key) => waiting(key)?.value ?? storage.read(key),
    write: (key, value) => change(key, () => store(key, value)),
    remove: (key) => change(key, () => (refused.delete(key), storage.remove(key))),
  }
}
