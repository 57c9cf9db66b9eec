import type { LessonScheme } from './scheme.ts'
import type { LessonStanding } from './school.ts'

/** A class's grading scheme. */

export interface ClassScheme {
  dropLowest: number
  lessons: (LessonScheme &
    Pick<LessonStanding, 'lesson' | 'title' | 'pointsMax' | 'due' | 'isRetired'> & {
      /** How many learners have a result that they cannot see yet, and how many of the class's wait for a marker. */
      held: number
      unmarked: number
      /** How many have a mark that was given to other work than that which counts. */
      outdated: number
    })[]
}

/** What is left out stays as it is. */
export interface SchemeChange {
  dropLowest?: number
  lessons?: Record<string, Partial<LessonScheme>>
}

export const MAX_GROUP_SIZE = 12

/** A lesson that is group work, and has hand-ins or groups of its own. */
export interface GroupLesson {
  lesson: string
  title: string
  /** It has kept earlier groups. */
  isKept: boolean
  /** Its deadline has passed, or it has been withdrawn. */
  isOver: boolean
}

export interface ClassGroups {
  lessons: GroupLesson[]
}

/** [SC153] Whether a change of groups applies to a lesson, unless the instructor says otherwise. */
export const followsByDefault = ({ isKept, isOver }: GroupLesson): boolean => !isKept && !isOver
