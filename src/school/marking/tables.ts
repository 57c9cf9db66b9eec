import type { ColumnType, Generated } from 'kysely'
import type { Feedback, MarkChoice, Rubric } from '../../contract/school-marking.ts'
import type { Json } from '../database/json.ts'

/** [SC5] Such rows are only ever added, and the latest counts. */
interface Logged {
  id: Generated<number>
  class_id: string
  lesson: string
  at: Date
  author_id: string | null
}

/** What a learner knows of a grade. `work`: the submission that counts. `words`: all that the staff have added. */
export interface SeenGrade {
  work: string
  grade: string
  words: string
  /** What they had seen before, if the change was no news. */
  before?: SeenGrade
}

export interface MarkingTables {
  /** A null `rubric` removes it. */
  rubrics: Logged & { rubric: ColumnType<Rubric | null, string | null, never> }
  marks: Logged & { submission_id: string; choice: Json<MarkChoice>; feedback: Json<Feedback> }
  /** `author_id`: who has answered. */
  grade_questions: {
    id: Generated<string>
    class_id: string
    user_id: string
    lesson: string
    at: Date
    text: string
    answer: string | null
    answered_at: Date | null
    author_id: string | null
  }
  seen_grades: {
    class_id: string
    user_id: string
    lesson: string
    seen: Json<SeenGrade>
    /** For a mark that has been stored again under another id: the id by which this learner knows it. */
    mark_aliases: ColumnType<Record<number, number>, never, never>
  }
}
