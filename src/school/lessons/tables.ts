import type { ColumnType, Generated } from 'kysely'
import type { Files } from '../../contract/files.ts'
import type { LessonFolder } from '../../contract/lesson-folder.ts'
import type { Lesson } from '../../contract/lesson.ts'
import type { LessonDraft } from '../../contract/school-lesson-drafts.ts'
import type { CountsFor, ProofRow, ShownLesson, Upload } from '../../contract/school-lessons.ts'
import type { Json } from '../database/json.ts'
import type { Edition } from '../../contract/edition.ts'
import type { StoredLesson } from '../../course/lesson/archive/restore.ts'

/** What grading needs of an edition, so that no server has to parse it. */
export interface BuiltEdition {
  /** One, unless the lesson draws values. Each has its withheld checks, and no text. */
  variants: { lesson: Lesson; mistakes: Files[] }[]
  /** The lesson of the course whose world.ts it has. */
  worldOf?: string
  /** With the withheld checks. */
  pointsMax: number
}

type OnceProved<T> = ColumnType<T | null, never, string>

export interface LessonTables {
  /** An author's unpublished work. `id` comes from their browser. `draft` is null once it is deleted. */
  lesson_drafts: {
    user_id: string
    id: string
    revision: number
    bytes: number
    draft: ColumnType<LessonDraft | null, string | null, string | null>
  }
  /** An upload, until it is published and gets its `number`. From then on, it never changes. */
  lesson_editions: {
    id: Generated<string>
    class_id: string
    lesson: string
    number: number | null
    based_on: number | null
    author_id: string | null
    at: Date
    note: Generated<string>
    state: Upload['state']
    proof: ColumnType<ProofRow[], never, string>
    folder: Json<LessonFolder>
    built: OnceProved<BuiltEdition>
    /** Only these two ever reach learners. */
    shown: OnceProved<ShownLesson>
    as_earlier: OnceProved<(Edition | StoredLesson)[]>
  }
  /** Where a class differs from the course. Whoever writes it holds the class's lock, and calls `lessonsChanged`. */
  class_lessons: {
    class_id: string
    lesson: string
    /** Null for the course's own. `author_id` and `at`: who made it the current one, and when. */
    edition_id: string | null
    author_id: string | null
    at: Date | null
    /** Null where the course decides. */
    part: string | null
    position: number | null
    is_withdrawn: Generated<boolean>
    counts_for: Generated<CountsFor>
  }
}
