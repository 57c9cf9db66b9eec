import type { Generated } from 'kysely'

/** A row's values, in PostgreSQL's text form. */
export type RowValues = Record<string, string | null>

export interface ActionTables {
  /**
   * An action, its undoing, the undoing of that and so on have the same `original_id`, and the steps 0, 1, 2. `migration`:
   * the database's last one at the time.
   */
  actions: {
    id: string
    number: Generated<number>
    class_id: string
    /** The class to which a learner was moved. */
    other_class_id: string | null
    what: string
    original_id: string
    step: number
    at: Date
    author_id: string | null
    is_by_assistant: boolean
    migration: string
  }
  /**
   * What an action has inserted (no `before`), updated or deleted (no `after`). An update has only the row's key, its class
   * and the columns that changed. The user and the lesson are columns, so that erasing and renaming reach them.
   */
  action_rows: {
    id: Generated<number>
    action_id: string
    table_name: string
    user_id: string | null
    lesson: string | null
    before: RowValues | null
    after: RowValues | null
  }
  /** Whom an action concerns. `records`: if it has brought them into the class, how many of theirs the class had then. */
  action_learners: { action_id: string; user_id: string; in_class: string; records: number | null }
}
