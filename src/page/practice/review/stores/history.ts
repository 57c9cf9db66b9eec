import type { LessonProgress } from '../../../shared/stores/ports.ts'
import type { ProgressStore } from '../../../shared/stores/progress/progress.ts'

/** Whether the lesson still has this question. */
export type IsAsked = (question: Item) => Promise<boolean>

export interface Plan {
  /** What fits into the rest of today's minutes, in order. */
  today: Item[]
  /** What is due or new beyond that. */
  more: Item[]
  /** How many of those are due. They come first. */
  postponed: number
  /** How many items the learner has reviewed today. */
  done: number
  /** When the next of the others is due, in ms since 1970; null if there are none. */
  next: number | null
}

/** How it went. `missed`: a question got a wrong answer in its lesson, or code was too short for a challenge. The others are FSRS's ratings. */
const GRADES = ['missed', 'again', 'hard', 'good', 'easy'] as const
export type Grade = (typeof GRADES)[number]

/** Something to review: a pull request by its name, or a question or the learner's own code by its checksum. */
export interface Item {
  lessonId: string
  kind: 'pull' | 'question' | 'own'
  name: string
}

export interface Attempt {
  /** In ms since 1970. */
  at: number
  grade: Grade
}

/**
 * [RV6] Adds an attempt to the lesson's progress, which backups and schools hold. Only attempts are stored, not the
 * schedule that follows from them, so two devices merge by a union.
 */
export const recordAttempt = (progress: ProgressStore, { lessonId, kind, name }: Item, { at, grade }: Attempt) =>
  progress
    .getState()
    .merge([{ lessonId, passed: [], total: 0, points: 0, pointsMax: 0, reviewed: [`${at} ${grade} ${kind} ${name}`] }])

const ENTRY = new RegExp(`^(\\d{1,15}) (${GRADES.join('|')}) (pull|question|own) (.+)$`)

/** Returns the lesson's items that have attempts, each with its attempts in order. */
export function groupReviewAttempts({ lessonId, reviewed = [] }: LessonProgress): (Item & { attempts: Attempt[] })[] {
  const items = new Map<string, Item & { attempts: Attempt[] }>()
  // A later version of the page may store other kinds. They stay stored.
  for (const [, at, grade, kind, name] of reviewed.flatMap((entry) =>
    [ENTRY.exec(entry)].filter((one) => one !== null),
  )) {
    const item = items.get(`${kind} ${name}`) ?? { lessonId, kind: kind as Item['kind'], name: name!, attempts: [] }
    item.attempts.push({ at: Number(at), grade: grade as Grade })
    item.attempts.sort((a, b) => a.at - b.at)
    items.set(`${kind} ${name}`, item)
  }
  return [...items.values()]
}
