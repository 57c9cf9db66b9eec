import { createStore, type StoreApi } from 'zustand/vanilla'
import type { Timers } from '../ports.ts'
import { retrier } from './retry.ts'
import { readJson, tryWebStorage, writeJson } from './storage.ts'

/** [U98] JSON in localStorage. What the browser refuses can still be read in this tab, and is stored once it has room. */
export interface PatientStorage {
  read(key: string): unknown
  /** Returns false if the browser refuses. */
  write(key: string, value: unknown): boolean
  remove(key: string): void
  /** Whether any value waits to be stored. */
  isWaiting: StoreApi<boolean>
}

const storedText = (key: string) => tryWebStorage((storage) => storage.getItem(key)) ?? null

/** Without `timers`, a refused value waits for the next write of its key. */
export function createPatientStorage(timers?: Timers): PatientStorage {
  /** `over`: the stored text that the value is to replace. */
  const refused = new Map<string, { value: unknown; over: string | null }>()
  const isWaiting = createStore(() => false)
  const retry = timers && retrier(timers, storeRefused)

  function report(): void {
    isWaiting.setState(refused.size > 0, true)
    if (refused.size > 0) retry?.soon()
  }
  /** What another tab has stored since is newer. */
  function waiting(key: string) {
    if (refused.has(key) && refused.get(key)!.over !== storedText(key)) refused.delete(key)
    return refused.get(key)
  }
  function storeRefused(): void {
    for (const [key, { value }] of refused) if (waiting(key) && writeJson(key, value)) refused.delete(key)
    report()
  }
  return {
    isWaiting,
    read: (key) => waiting(key)?.value ?? readJson(key),
    write(key, value) {
      if (writeJson(key, value)) refused.delete(key)
      else refused.set(key, { value, over: storedText(key) })
      report()
      return !refused.has(key)
    },
    remove(key) {
      tryWebStorage((storage) => storage.removeItem(key))
      refused.delete(key)
      report()
    },
  }
}
