import * as z from 'zod/mini'
import { timedCommandSchema, type TimedCommand } from './commands.ts'
import type { FileContent, Files } from './files.ts'
import type { Lesson } from './lesson.ts'
import type { Person, Policy } from './school-teach.ts'
import type { LessonStanding } from './school.ts'
import { sittingRecordSchema, type Report, type SittingResult, type SittingRules, type Task } from './sitting.ts'

/** Exams that a school deals and times. Moments of a sitting are in virtual ns, and dates in ms since 1970. */

/** The minutes that a sitting's clock may stand still besides its pause, because the lab is loading or slow. */
export const LEEWAY_MINUTES = 5

/** A paper's script reaches so far beyond its time limit. With more extra time than this, the lab has to start again. */
export const HEADROOM_MINUTES = 120

/** A reopened sitting waits so long for its candidate. */
export const REOPENED_HOURS = 24

/** An instructor has reopened a sitting. Its candidate can continue `until` then, and has `minutes` from doing so. */
export interface SittingReopening {
  minutes: number
  until: number
}

/** A member's place in one exam. */
export interface Exam extends Pick<
  LessonStanding,
  'lesson' | 'title' | 'attemptsAllowed' | 'opens' | 'due' | 'extraMinutes'
> {
  /** By the school's clock. For the staff, it always is. */
  isOpen: boolean
  /** The newest first. Only that one can be running. */
  sittings: OfficialSitting[]
  /** Both are about the newest sitting. */
  reopened: SittingReopening | null
  wasContinued: boolean
}

export interface OfficialSitting {
  id: string
  begun: number
  /** Null while it runs. */
  ending: Ending | null
  /** Null until it is graded. */
  result: SittingResult | null
  /** [SC111] It is graded, but its candidate does not get the result yet. */
  isHeld?: true
  /** Why grading gave no result; '' if it did, or has not finished. */
  problem: string
}

/** `expired`: it was never handed in. `outdated`: release 0.1 began it, and its edition was lost. */
export type Ending = 'handed-in' | 'expired' | 'outdated'

/** A sitting as the instructors of its class see it. */
export interface SupervisedSitting extends OfficialSitting {
  lesson: string
  candidate: string
  /** What was unusual, in sentences. */
  flags: string[]
}

/** Null while the sitting runs or waits for the grader; 'none' if grading gave no result. */
export type Score = Pick<SittingResult, 'passed' | 'points' | 'pointsMax'> | 'none' | null

export interface Candidate extends Person {
  /** Their student number, or whatever else tells them from a namesake; '' if nothing is needed. */
  identifier: string
  /** `other`: one of the staff, or somebody who was removed from the class. */
  status: 'learner' | 'deleted' | 'other'
  /** Their own, on top of the class's. */
  extraMinutes: number
  extraAttempts: number
  reopened: SittingReopening | null
  /** The newest first. `left`: the time that it had when the school last had news. */
  sittings: (Pick<SupervisedSitting, 'id' | 'begun' | 'ending' | 'flags'> & { left: number; score: Score })[]
}

/** One exam in one class, as its staff see it. */
export interface ExamRoll extends Pick<Policy, 'extraMinutes' | 'attempts' | 'opens' | 'due'> {
  lesson: string
  title: string
  /** Without extra time; null if the exam has left the course. */
  minutes: number | null
  /** In the order of their names. */
  candidates: Candidate[]
}

export interface TimelineEntry {
  t: number
  /** `colleague`: a deployment that belongs to a task. `rolled-back`: an action that the page took back. */
  kind: 'mail' | 'action' | 'rolled-back' | 'colleague' | 'ending'
  text: string
  /** The text of a mail, or what the candidate typed. */
  detail?: string
  /** Null where there is no such file. */
  changes?: { path: string; before: FileContent | null; after: FileContent | null }[]
}

export interface SittingDetail extends SupervisedSitting {
  reached: number
  limit: number
  extraMinutes: number
  timeline: TimelineEntry[]
  /** Null if the exam asks for none. */
  report: Report | null
  /** What it earned before each time that it was continued. */
  earlierScores: Score[]
}

/** What a lab needs in order to run a sitting. It says when the tasks come, but not what they are. */
export interface Paper {
  seed: number
  rules: Omit<SittingRules, 'tasks'>
  machinesDiffer: boolean
  limit: number
  tasks: { begins: number; mailed: number }[]
  platform: Files
  /** The witness's files for the tasks. */
  probes: Files
  script: TimedCommand[]
}

/** The school's response to news of a sitting. */
export interface Receipt {
  isOver: boolean
  /** The school's own clock. A lab that is behind it has to catch up. */
  clock: number
  /** The time limit, which grows with extra time. */
  limit: number
  /** Those of the tasks that have begun, in order. */
  mails: Task['mail'][]
}

/** A sitting as the school has it, for the device that takes it up. */
export interface DealtSitting extends Receipt {
  paper: Paper
  /** Of the sitting's edition: the lesson without its files and tasks, and its world.ts as a module for the page. */
  lesson: Lesson
  world: string | null
  commands: TimedCommand[]
  report: Report
  /** Milliseconds of pause so far, and since the school last had news. */
  paused: number
  silent: number
  /** The same device had it before, so that may have actions that it has not sent yet. */
  isSameDevice: boolean
  /** How often it has been reopened. */
  reopenings: number
}

export const deviceSchema = z.string().check(z.regex(/^[\w-]{1,64}$/))
const amount = z.number().check(z.minimum(0))

/** What a page tells the school every few seconds. It can be sent again and again. */
export const sittingUpdateSchema = z.object({
  device: deviceSchema,
  /** The candidate's actions after the first `from`, up to the moment `now`. */
  from: z.int().check(z.minimum(0)),
  commands: z.array(timedCommandSchema),
  now: amount,
  /** The moment to which the lab is hurrying, if that is later. */
  goal: amount,
  /** Milliseconds of pause so far. */
  paused: amount,
  report: sittingRecordSchema.shape.report,
  /** The candidate has handed in at `now`. */
  isHandedIn: z.boolean(),
  /** The time limit that the page knows. */
  limit: z.optional(amount),
})
export type SittingUpdate = z.infer<typeof sittingUpdateSchema>
