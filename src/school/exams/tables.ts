import type { Generated, Selectable } from 'kysely'
import type { TimedCommand } from '../../contract/commands.ts'
import type { Edition } from '../../contract/edition.ts'
import type { Lesson } from '../../contract/lesson.ts'
import type { Ending } from '../../contract/school-exams.ts'
import type { Report, SittingRecord } from '../../contract/sitting.ts'
import type { Json } from '../database/json.ts'

/** All that it takes to deal and to grade one edition of an exam. It has no solutions. */
export interface ExamSnapshot {
  edition: Edition
  /** For the candidate's page: without files and tasks. */
  lesson: Lesson
  /** As in the syllabus; '' if that is not known. */
  checks: string
}

/** Candidates can export the rows that name them, so those hold nothing of the tasks. Durations are in ns. */
export interface ExamTables {
  exam_editions: { id: string; exam: Json<ExamSnapshot> }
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
    /** Null for a sitting of release 0.1 whose edition has not been found. */
    kept_edition: string | null
    /** With all extra time. */
    time_limit: number
    /** The most extra time that the class's rules and decisions have allowed it. */
    granted_minutes: Generated<number>
    /** The extra time with which it is marked. A reopening can add to this too. */
    extra_minutes: Generated<number>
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
  /** The class's history says who reopened a sitting, and why. */
  reopenings: {
    sitting_id: string
    /** From 0. */
    number: number
    user_id: string
    at: Date
    minutes: number
    /** Null until the candidate has taken it up. */
    continued_at: Date | null
    /** How the sitting had ended, and from which moment it goes on. */
    ending: Ending
    ended_at: Date
    reached: number
    submission_id: string
  }
}

export type Sitting = Selectable<ExamTables['sittings']>
export type Reopening = Selectable<ExamTables['reopenings']>
