import * as z from 'zod/mini'
import type { lessonProgressSchema } from './lesson-progress.ts'
import type { LessonStanding, Submission } from './school.ts'

/** What a learner's page and their school exchange about the learner's own work. */

/** [SC12] What a school keeps for one account. docs/learning/SCHOOL.md states each figure. */
export const WORK_LIMITS = {
  /** Bytes in the request that saves one lesson's draft, or its progress. */
  lesson: 512 * 1024,
  /** Bytes of all drafts and progress. */
  account: 16 * 1024 * 1024,
  /** Browsers in a draft's version. */
  browsers: 32,
  /** Submissions that are listed for one lesson. */
  listed: 50,
} as const

/** A lesson's files: their version vector, and a compressed diff against the starter (src/page/school/platform/adapters). */
export const savedDraftSchema = z.object({
  version: z.record(z.string(), z.number()),
  diff: z.string(),
})

/** The value that is saved per lesson, by its kind. `PUT /api/KIND/:part/:lesson` saves one. */
export interface WorkKinds {
  drafts: z.infer<typeof savedDraftSchema>
  progress: z.infer<typeof lessonProgressSchema>
}
export type WorkKind = keyof WorkKinds

/** The body of a save. It is refused with 409 unless `follows` is the stored revision, or 0 and nothing is stored. */
export interface Save<Kind extends WorkKind> {
  follows: number
  value: WorkKinds[Kind]
}

export interface SaveResponse {
  revision: number
}

/** The revisions that a browser already has, by kind and lesson. */
export type KnownRevisions = Record<WorkKind, Record<string, number>>

/** What differs from a browser's revisions. If the school has nothing, `revision` is 0 and `value` is null. */
export type WorkChanges = { [Kind in WorkKind]: WorkChange<Kind>[] }
export interface WorkChange<Kind extends WorkKind> extends SaveResponse {
  lesson: string
  value: WorkKinds[Kind] | null
}

/** [SC19] A standing as its own member gets it: with what holds now by the school's clock, for theirs may be wrong. */
export interface OwnStanding extends LessonStanding {
  isOpen: boolean
  /** The work that counts has passed, perhaps late, or an instructor has given full points. */
  isPassed: boolean
  /** [SC111] The results are not released yet, so it has no grade, whatever was handed in. */
  isHeld?: true
  /** [SC119] Set if the grade or a comment has changed since they last looked. Sending it back says that they have. */
  news?: string
  /** [SC120] For group work: the others for whom they hand in. */
  partners?: string[]
  /** Set while the member is sitting this exam. */
  isSitting?: true
  /** [DF25] Set while the member may continue this defence, which had ended. */
  isReopened?: true
  /** If work that arrived now would be late: by how many days, and the share of its points that it would keep. */
  lateNow: { days: number; credit: number } | null
  /** What the latest regrade has done to the grade, unless later work or a decision has replaced that. */
  regrade?: { at: number; text: string }
  /** Those with a grade or waiting for one, the earliest first. `fingerprint`: the start of their files' SHA-256. */
  submissions: { at: number; fingerprint: string }[]
}

export interface OwnSubmission extends Submission {
  classId: string
}
