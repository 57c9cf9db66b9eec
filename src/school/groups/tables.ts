import type { Selectable } from 'kysely'
import type { Files } from '../../contract/files.ts'
import type { ResultColumns } from '../grades/tables.ts'

interface InLesson {
  class_id: string
  lesson: string
}

type Membership = InLesson & { user_id: string; group_name: string }

export interface GroupTables {
  /** True for the lessons that grading.yaml makes group work. False for drills and exams, whatever a class says. */
  course_group_work: { lesson: string; is_group_work: boolean }
  /** The lessons whose groups are those in `lesson_groups`, and not the class's present ones. */
  kept_lessons: InLesson
  lesson_groups: Membership

  /** A view: the lessons that are group work. */
  group_lessons: InLesson
  /** A view: who is in which group in each of those lessons. */
  group_members: Membership
  /**
   * [SC120] A view: each submission once for every `user_id` for whom it counts, and who may therefore read it. Those are
   * its owner and, unless it is personal, everybody in its group for the lesson. Always name the users in a query.
   */
  held_submissions: InLesson &
    Selectable<ResultColumns> & {
      id: string
      user_id: string
      /** Null if that account has been erased. */
      sender_id: string | null
      files: Files
      at: Date
      fingerprint: string
      copy_of: string | null
    }
}
