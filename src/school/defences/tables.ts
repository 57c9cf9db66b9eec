import type { ColumnType, Generated, Selectable } from 'kysely'
import type { Answer, Challenge, Mark } from '../../contract/defence.ts'
import type { DefenceReplay, Readiness } from '../../contract/school-defences.ts'

type LaterJson<T> = ColumnType<T | null, never, string | null>

/** In both, `lesson` is the id that the defence has among the grades. */
export interface DefenceTables {
  defences: {
    class_id: string
    lesson: string
    minutes: number
    challenges: number
    code: string | null
    code_until: Date | null
  }
  /** A row is added when its challenges are to be drawn. The names of its secret columns keep them out of exports. */
  defence_sittings: {
    id: Generated<string>
    class_id: string
    user_id: string
    lesson: string
    /** The submission that is defended. */
    work_id: string
    /** A digest of what the draw depends on. If that changes before the sitting begins, the school draws again. */
    basis_hash: string
    seed: string
    /** Why it cannot begin, and the details for the staff. */
    obstacle: Extract<Readiness, 'failing' | 'too-short' | 'broken'> | null
    problem: Generated<string>
    /** Null until they are drawn. */
    challenges: LaterJson<Challenge[]>
    challenge_ids: LaterJson<string[]>
    /** The saved progress that was last compared with the challenges, and how many of them it named at the draw. */
    practice_revision: Generated<number>
    repeats: Generated<number>
    /** How many earlier draws were given up because the candidate had practised them since. */
    redraws: Generated<number>
    begun_at: Date | null
    ends_at: Date | null
    ended_at: Date | null
    /** As in `sittings`. */
    granted_minutes: Generated<number>
    /** The only session that gets questions and gives answers, and how often that has changed. */
    session_hash: string | null
    moves: Generated<number>
    /** Locked for the first challenge without an answer. */
    prediction: number | null
    answers: ColumnType<Answer[], never, string>
    answered: Generated<number>
    /** A reopening that the candidate has not taken up. */
    reopened_at: Date | null
    reopened_minutes: Generated<number>
    /** It has the answers, and gets the grade. */
    submission_id: string | null
    /** One for each answer. */
    marks: LaterJson<Mark[]>
    replay: LaterJson<DefenceReplay>
  }
}

export type SittingRow = Selectable<DefenceTables['defence_sittings']>
