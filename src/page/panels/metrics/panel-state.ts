import { useStore } from 'zustand/react'
import { createStore, type StoreApi } from 'zustand/vanilla'
import type { Order } from '../../../views/metrics/service-table.ts'
import { useLessonStores, type LessonStores, type UiState } from '../../lab/index.ts'
import type { DashboardRange } from './dashboards/range.ts'

export type RangeName = 'latest' | 'whole' | 'zoom'

/** The learner's choices in the panel's views. They last as long as the lesson is open. */
interface Memory {
  /** The range of the services' table, and the time bar's zoom when it was chosen. A later zoom overrides it. */
  range: { name: RangeName; zoom: UiState['range'] }
  /** null: in the order in which the services were first called. */
  order: Order | null
  service: string | null
  expression: string
  isTable: boolean
  /** The process of a Prometheus, '' for the network's view; null: the first there is. */
  source: string | null
  /** The file of a dashboard; null for the first. */
  dashboard: string | null
  /** As `range`, for dashboards. */
  dashboardRange: { chosen: DashboardRange; zoom: UiState['range'] }
}

const INITIAL: Memory = {
  range: { name: 'latest', zoom: null },
  order: null,
  service: null,
  expression: '',
  isTable: false,
  source: null,
  dashboard: null,
  dashboardRange: { chosen: 'whole', zoom: null },
}

const memories = new WeakMap<LessonStores, StoreApi<Memory>>()

export function useMetricsPanelState(): [Memory, (change: Partial<Memory>) => void] {
  const stores = useLessonStores()
  let memory = memories.get(stores)
  if (!memory) memories.set(stores, (memory = createStore<Memory>(() => INITIAL)))
  return [useStore(memory), memory.setState]
}
