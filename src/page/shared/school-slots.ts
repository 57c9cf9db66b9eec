import { createContext, useContext, type ComponentType, type ReactNode } from 'react'
import type { Lesson } from '../../contract/lesson.ts'

/** A learner's official standing in a lesson, as a list of lessons shows it. */
export interface LessonMark {
  /** How full the ring is, from 0 to 1, and the same for a screen reader. */
  share: number
  words: string
  points: string
  note: ReactNode
}

/** What a school adds to the course's pages. They only leave room for it, so that a static site loads none of it. */
export interface SchoolSlots {
  /** On the first page. */
  agenda?: ReactNode
  nextStep?: ReactNode
  whatIsSent?: string
  marks?: Record<string, LessonMark>
  /** In a lesson. */
  handIn?: ReactNode
  rules?: ReactNode
  /** The learner has begun this exam, and it has not ended. */
  isSitting?: boolean
  aboutCheck?: string | undefined
  /** In a sitting. The school deals its exams itself. */
  handInDrill?: ReactNode
  ExamPage?: ComponentType<{ id: string; lesson: Lesson | null; isNew: boolean; gone: ReactNode }>
}

export const SchoolSlotsContext = createContext<SchoolSlots>({})

export const useSchoolSlots = (): SchoolSlots => useContext(SchoolSlotsContext)
