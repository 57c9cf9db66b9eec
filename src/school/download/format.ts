import * as z from 'zod'
import type { Edition } from '../../contract/edition.ts'
import { COUNTS } from '../../contract/scheme.ts'
import { digest } from '../../grading/grader.ts'
import type { SyllabusEntry } from '../course/syllabus-entry.ts'
import type { BuiltEdition } from '../lessons/tables.ts'

/** [GR17] What a class's download holds besides the work, so that `faultline grade` gives the school's grades. */

export const TIMES_FILE = 'times.csv'

export const toRulesFile = (learner: string): string => `rules/${learner}.json`

/** A reader joins it to the download's folder. */
const innerPath = z.string().refine((text) => !text.split(/[\\/]/).includes('..'))

const workSchema = z.object({
  /** Partners have the same. */
  id: z.string(),
  folder: innerPath,
  /** Hand-ins with the same are one attempt. */
  attempt: z.string(),
  at: z.number(),
  late: z.boolean(),
  daysLate: z.int(),
  isFree: z.boolean().optional(),
  isReplaced: z.boolean().optional(),
  marks: z.number().optional(),
  /** A doubt that grading again cannot settle. */
  doubt: z.string().optional(),
  /** The extra time that its sitting states is the school's own word. */
  vouchesForTime: z.boolean(),
})

/** One learner in one lesson. `part` is what the school had when the download was made. */
const cellSchema = z.object({
  terms: z.object({
    checksMax: z.number(),
    marksMax: z.number(),
    late: z.number(),
    penaltyPerDay: z.number(),
    /** Null without a limit. */
    attempts: z.int().nullable(),
    attemptsFrom: z.array(z.number()),
    override: z.number().nullable(),
    bonus: z.number(),
    isExcused: z.boolean(),
  }),
  comment: z.string(),
  works: z.array(workSchema),
  part: z.object({
    points: z.number().nullable(),
    pointsMax: z.number(),
    weight: z.number(),
    counts: z.enum(COUNTS),
    isExcused: z.boolean(),
    isDue: z.boolean(),
    isOptional: z.boolean().optional(),
    isHeld: z.boolean().optional(),
    isPending: z.boolean().optional(),
    isInDoubt: z.boolean().optional(),
  }),
})
export type DownloadedCell = z.infer<typeof cellSchema>

/** By lesson, where the learner differs from the lesson's `usual`. */
export const learnerRulesSchema = z.record(z.string(), cellSchema)

const lessonSchema = z.object({
  id: z.string(),
  title: z.string(),
  /** False for a defence, and for a lesson that has left the course. */
  canBeGraded: z.boolean(),
  hasWithheld: z.boolean(),
  timeZone: z.string().nullable(),
  /** The digest of what the school's grading.yaml says about it. */
  written: z.string(),
  usual: cellSchema,
  /** The class's own edition, and those on which work may have begun. */
  own: z.custom<{ built: BuiltEdition; earlier: Edition[] }>((value) => typeof value === 'object').optional(),
})
export type DownloadedLesson = z.infer<typeof lessonSchema>

export const classRulesSchema = z.object({
  format: z.literal('faultline-class'),
  version: z.literal(1),
  dropLowest: z.int(),
  lessons: z.array(lessonSchema),
  /** The names of their folders. */
  learners: z.array(innerPath),
})
export type ClassRules = z.infer<typeof classRulesSchema>

export const digestWrittenRules = ({ policy, named, scheme }: SyllabusEntry): string =>
  digest([policy, named, scheme]).slice(0, 12)
