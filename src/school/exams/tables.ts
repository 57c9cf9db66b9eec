import type { Generated, Selectable } from 'kysely'
import type { TimedCommand } from '../../contract/commands.ts'
import type { Ending } from '../../contract/school-exams.ts'
import type { Report, SittingRecord } from '../../contract/sitting.ts'
import type { Json } from '../database/json.ts'

/** Candidates can export their rows at any time, so these hold nothing of the tasks. Durations are in ns. */
export interface ExamTables {
  sittings: {
    id: Generated<string>
    class_id: string
    user_id: string
    lesson: string
    /** From 1. */
    attempt: number
    /** As in a sitting's file. */
    seed: number
    edition: string
    versions: Json<NonNullable<SittingRecord['versions']>>
    report: Json<Report>
    time_limit: number
    begun_at: Date
    /** When the school last had news. */
    seen_at: Date
    /** When it ends by itself. */
    ends_at: Date
    /** The school's clock at `seen_at`, and for how long it may still stand. */
    clock: Generated<number>
    allowance: number
    /** The school has all actions up to this moment. Once the sitting has ended, this is when it was handed in. */
    reached: Generated<number>
    /** The pause as the page counts it, in ms. */
    paused: Generated<number>
    /** The only device whose news counts, and how often that has changed. */
    device: string | null
    moves: Generated<number>
    /** The number of actions that count, and the size of all that were stored. */
    received: Generated<number>
    bytes: Generated<number>
    rollbacks: Generated<number>
    refusals: Generated<number>
    late_actions: Generated<number>
    longest_delay: Generated<number>
    ending: Ending | null
    ended_at: Date | null
    submission_id: string | null
  }
  sitting_actions: {
    sitting_id: string
    user_id: string
    /** From 0. */
    number: number
    action: Json<TimedCommand>
    is_code: boolean
    received_at: Date
    is_rolled_back: Generated<boolean>
  }
}

export type Sitting = Selectable<ExamTables['sittings']>
