import { createContext, use } from 'react'
import type { ClassOverview } from '../../../contract/school-teach.ts'
import type { View } from './view.ts'

export interface TaughtClass {
  id: string
  name: string
  /** Where the school has it. */
  path: string
  /** False for an assistant. */
  isInstructor: boolean
  /** Nothing in it can change. */
  isArchived: boolean
  /** The user may change its rules. */
  canEdit: boolean
  overview: ClassOverview
  /** Loads the overview again. */
  reload(): void
  /** Goes to a tab, with these filters. */
  show(tab: string, filters?: Partial<View>): void
}

export const ClassContext = createContext<TaughtClass | null>(null)

/** Only for the components of a class's page. */
export const useClass = (): TaughtClass => use(ClassContext)!

/** The titles come from the school, because a lesson that has left the course has no card. */
export function useLessonTitle(): (id: string) => string {
  const { lessons } = useClass().overview
  return (id) => lessons.find(({ lesson }) => lesson === id)?.title ?? id
}

/** The pause between two requests for a class's overview or grades. */
export const REFRESH_MS = 10_000
