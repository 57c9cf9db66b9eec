import { useStore } from 'zustand/react'
import { createStore, type StoreApi } from 'zustand/vanilla'
import { useLessonStores, type LessonStores } from '../../../stores/index.ts'

/**
 * What the panel shows. It stays while its lesson is open, though the panel itself is gone whenever another tab is in
 * front.
 */
export interface Memory {
  expression: string
  isTable: boolean
  /** The process of a Prometheus, '' for the network's view; null: the first there is. */
  source: string | null
  /** The file of a dashboard; null for the first. */
  dashboard: string | null
}

const memories = new WeakMap<LessonStores, StoreApi<Memory>>()

export function useMemory(): [Memory, (change: Partial<Memory>) => void] {
  const stores = useLessonStores()
  let memory = memories.get(stores)
  if (!memory)
    memories.set(
      stores,
      (memory = createStore<Memory>(() => ({
        expression: '',
        isTable: false,
        source: null,
        dashboard: null,
      }))),
    )
  return [useStore(memory), memory.setState]
}
