import { createStore } from 'zustand/vanilla'
import type { MemoryLoss } from '../../../../contract/machine-failure.ts'
import { tryWebStorage } from '../../../shared/stores/storage/storage.ts'

const KEY = 'faultline:out-of-memory'
/** Marks a tab that runs a sandbox (src/page/lab/memory/adapters/killed-tab.ts). */
export const TAB_KEY = 'faultline:running-tab'

/** How this browser last ran out of memory; `told` once the learner has read that; null if it has not. */
type Shortage = MemoryLoss | 'told' | null

/** [K26] Unless this is null, labs run with the frugal settings. */
export const memoryShortage = createStore<Shortage>(
  () => (tryWebStorage((storage) => storage.getItem(KEY)) ?? null) as Shortage,
)

export function setMemoryShortage(next: Shortage): void {
  tryWebStorage((storage) => (next === null ? storage.removeItem(KEY) : storage.setItem(KEY, next)))
  memoryShortage.setState(next, true)
}
