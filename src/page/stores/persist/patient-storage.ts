import { createStore, type StoreApi } from 'zustand/vanilla'
import type { Timers } from '../ports.ts'
import { retrier } from './retry.ts'
import { readJson, tryWebStorage, writeJson } from './storage.ts'

/** [U98] JSON in localStorage. What the browser refuses can still be read in this tab, and is stored once it has room. */
export interface PatientStorage {
  read(this: void, key: string): unknown
  /** Returns false if the browser refuses. */
  write(key: string, value: unknown): boolean
  remove(key: string): void
  /** Whether any value waits to be stored. */
  isWaiting: StoreApi<boolean>
}

/** The storage underneath. */
type JsonStorage = Omit<PatientStorage, 'isWaiting'>

const LOCAL: JsonStorage = {
  read: readJson,
  write: writeJson,
  remove: (key) => void tryWebStorage((storage) => storage.removeItem(key)),
}

/**
 * Without `timers`, a refused value waits for the next write of its key. A key such as `exam:clock` waits as long as
 * `exam` does, because it would otherwise describe the older value.
 */
export function createPatientStorage(timers?: Timers, storage = LOCAL): PatientStorage {
  /** `over`: the stored text that the value is to replace. */
  const refused = new Map<string, { value: unknown; over: string }>()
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
  return {
    isWaiting,
    read: (key) => waiting(key)?.value ?? storage.read(key),
    write(key, value) {
      const isStored = store(key, value)
      report()
      return isStored
    },
    remove(key) {
      storage.remove(key)
      refused.delete(key)
      report()
    },
  }
}
