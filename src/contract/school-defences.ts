import type { Ns } from '../lib/time.ts'
import type { Answer, Challenge, Mark, Question } from './defence.ts'
import type { Candidate, ExamRoll, SittingReopening } from './school-exams.ts'

/** What a school and its page exchange about supervised defences. Times are in ms since 1970. */

/** No lesson's id has a tilde. */
const SUFFIX = '~defence'

/** [DF20] Among a class's grades, the defence of a lesson is a lesson of its own, with this id. */
export const toDefenceId = (lesson: string): string => lesson + SUFFIX
export const isDefenceId = (id: string): boolean => id.endsWith(SUFFIX)
export const toDefendedId = (defence: string): string => defence.slice(0, -SUFFIX.length)

/** The candidate's page. With a slash and a sitting after it, that sitting's marks. */
export const toDefenceAddress = (classId: string, defence: string): string =>
  `/school/defence/${classId}/${toDefendedId(defence)}`

export interface DefenceTerms {
  minutes: number
  challenges: number
}

export const DEFAULT_TERMS: DefenceTerms = { minutes: 20, challenges: 6 }
export const MAX_TERMS: DefenceTerms = { minutes: 180, challenges: 12 }

/** For how long a supervisor's code admits candidates. */
export const CODE_MINUTES = 30

/** [DF21] Code that yields fewer challenges than this is too short to defend. */
export const fewestChallenges = (challenges: number): number => Math.ceil(challenges / 2)

/**
 * Whether somebody can begin. `grading`: their only hand-in waits for its grade. `broken`: the school could not draw.
 * `used`: they have no attempt left.
 */
export type Readiness =
  | 'ready'
  | 'drawing'
  | 'grading'
  | 'missing'
  | 'failing'
  | 'too-short'
  | 'broken'
  | 'excused'
  | 'used'

export interface DefenceSitting {
  id: string
  begun: number
  /** How many challenges it has, and how many have an answer. */
  size: number
  answered: number
  isRunning: boolean
  /** The time that it has, or had when it ended. */
  left: Ns
  reopened: SittingReopening | null
}

/** [DF24] The first challenge without an answer. `number` counts from 0. */
export interface PresentChallenge {
  number: number
  question: Question
  prediction: number | null
}

/** A defence as its candidate may know it. */
export interface OwnDefence extends DefenceTerms {
  title: string
  extraMinutes: number
  /** Null once it has opened. */
  opens: number | null
  /** A candidate is not told when the school draws, because that shows which hand-in counts. */
  readiness: Exclude<Readiness, 'drawing'>
  /** The grade, if an instructor has set it and it is released. */
  pointsByHand: number | null
  /** The latest. */
  sitting: DefenceSitting | null
  /** Only for the device on which the sitting runs. */
  present: PresentChallenge | null
}

/** [DF27] */
export interface MarkedDefence {
  candidate: string
  title: string
  size: number
  score: number
  /** Those with an answer. A candidate gets no `challenge` that a partner has yet to answer. */
  answers: { challenge: Challenge | null; answer: Answer; mark: Mark }[]
  /** Only for staff, once they have asked for it. Without marks or a problem, it is still under way. */
  replay: DefenceReplay | null
}

export interface DefenceReplay {
  at: number
  marks: Mark[] | null
  problem: string
}

/** Why there is no MarkedDefence to show. */
export type Unmarked = { waitsFor: 'marks' | 'release' } | { problem: string }

export interface DefenceCandidate extends Omit<Candidate, 'status' | 'reopened' | 'sittings'> {
  readiness: Readiness
  /** More about the readiness, or ''. */
  note: string
  /** The grade, if an instructor has set it. */
  pointsByHand: number | null
  /** The newest first. `score` is null until it is marked. */
  sittings: (DefenceSitting & { score: number | 'none' | null; flags: string[] })[]
}

/** [DF22] One defence as its staff see it. `lesson` is the id that it has among the grades. */
export interface DefenceRoll extends Omit<ExamRoll, 'minutes' | 'candidates'>, DefenceTerms {
  code: { text: string; until: number } | null
  /** In the order of their names. */
  candidates: DefenceCandidate[]
}
