/** A term as the manual describes it. It shares no code with the school. */

export const MINUTE = 60_000
export const HOUR = 60 * MINUTE
export const DAY = 24 * HOUR

/** Berlin's clocks go forward in the middle of this term. */
const SUMMER = Date.UTC(2027, 2, 28, 1)
export const clockAt = (at: number): number => at + (at < SUMMER ? 1 : 2) * HOUR
/** 23:59 in Berlin, on a day of March 2027 or after it. */
export const eveningOf = (day: number): number => Date.UTC(2027, 2, day, 23, 59) - (day < 28 ? 1 : 2) * HOUR

export interface Rules {
  opens: number | null
  due: number | null
  late: number
  penaltyPerDay: number
  attempts: number | null
}

interface Decided {
  extension: number | null
  points: number | null
  late: boolean | null
  excused: boolean
  extraAttempts: number
  extraMinutes: number
}

export interface Lesson {
  /** It stays the same when the lesson is renamed. */
  key: string
  id: string
  isServed: boolean
  /** The withheld checks: what they add to the lesson's points, and which version they are. */
  extra: number
  version: number
  yaml: Rules
  /** What grading.yaml says about a learner, by name. */
  named: Record<string, Partial<Decided>>
  own: Rules | null
}

export interface Result {
  points: number
  max: number
}

export interface HandIn {
  at: number
  /** Equal for the same files. */
  files: string
  quality: number
  result: Result | 'no grade' | 'waiting'
  isFree: boolean
}

export interface Learner {
  name: string
  work: Record<string, HandIn[]>
  decided: Record<string, Decided & { max: number }>
}

export const isExam = ({ key }: Pick<Lesson, 'key'>): boolean => key === 'exam'
export const maximumOf = (lesson: Pick<Lesson, 'key' | 'extra'>): number => (isExam(lesson) ? 14 : 10 + lesson.extra)
export const TO_PASS = 12

/** What a grader gives work of a quality from 0 to 3. The third version of the checks breaks on the worst work. */
export function resultOf(lesson: Pick<Lesson, 'key' | 'extra' | 'version'>, quality: number): Result | 'no grade' {
  if (lesson.version === 2 && quality === 0) return 'no grade'
  const shares = [
    [0, 0.5, 0.9, 1],
    [0.2, 0.3, 1, 1],
    [0, 0.6, 0.7, 1],
  ][lesson.version]!
  return { points: Math.round(maximumOf(lesson) * shares[quality]!), max: maximumOf(lesson) }
}

const rulesOf = (lesson: Lesson): Rules => lesson.own ?? lesson.yaml
export const isOpen = (lesson: Lesson, now: number): boolean => (rulesOf(lesson).opens ?? 0) <= now
export const attemptsOf = (learner: Learner, lesson: Lesson): number =>
  (rulesOf(lesson).attempts ?? Infinity) + (learner.decided[lesson.key]?.extraAttempts ?? 0)

export const cents = (points: number): number => Math.round(points * 100) / 100

export function gradeOf(
  learner: Learner,
  lesson: Lesson,
): { points: number | null; isExcused: boolean; passes: boolean } {
  const [rules, max] = [rulesOf(lesson), maximumOf(lesson)]
  const [decided, named] = [learner.decided[lesson.key], lesson.named[learner.name] ?? {}]
  const needed = isExam(lesson) ? TO_PASS : max
  if (decided?.excused || named.excused) return { points: null, isExcused: true, passes: false }
  const byHand =
    typeof decided?.points === 'number' ? cents((decided.points * max) / decided.max) : (named.points ?? null)
  if (byHand !== null) return { points: byHand, isExcused: false, passes: byHand >= needed }

  const due = rules.due === null ? Infinity : Math.max(rules.due, decided?.extension ?? named.extension ?? 0)
  const graded = (learner.work[lesson.key] ?? []).filter(({ result }) => typeof result === 'object')
  const pointsOf = ({ at, files }: HandIn): number => {
    const results = graded.filter((one) => one.files === files).map(({ result }) => result as Result)
    const earned = Math.max(...results.map((result) => cents((result.points * max) / result.max)))
    const days = due === Infinity ? 0 : Math.floor((clockAt(at) - clockAt(due) - 60_000) / DAY) + 1
    if (!(decided?.late ?? named.late ?? days > 0)) return earned
    return cents(
      earned *
        (rules.penaltyPerDay > 0 ? Math.max(rules.late, 1 - rules.penaltyPerDay * Math.max(days, 1)) : rules.late),
    )
  }
  const attempts = graded
    .filter(({ isFree }) => !isFree)
    .filter(({ files }, i, all) => all.findIndex((one) => one.files === files) === i)
  const counting = [...attempts.slice(0, attemptsOf(learner, lesson)), ...graded.filter(({ isFree }) => isFree)]
  const points = counting.length === 0 ? null : Math.max(...counting.map(pointsOf))
  return { points, isExcused: false, passes: points !== null && points >= needed }
}
