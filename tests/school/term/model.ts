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
  bonus: number
}

export interface Scheme {
  weight: number
  counts: 'normal' | 'always' | 'bonus' | 'practice'
  release: 'at-once' | 'deadline' | 'on-request'
  isGroupWork: boolean
}

interface Rubric {
  pointsMax: number
  startsFull: boolean
  items: { id: string; text: string; points: number }[]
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
  /** That of grading.yaml applies wherever the class has chosen nothing. */
  yamlScheme: Scheme
  ownScheme: Partial<Scheme>
  /** For whom it counts, if the class has withdrawn it. */
  withdrawn: 'nobody' | 'those-with-a-grade' | 'everybody' | null
  rubric: Rubric | null
}

export interface Result {
  points: number
  max: number
}

export interface HandIn {
  /** The key of its lesson. */
  lesson: string
  /** Only the personal copies of a hand-in have the same moment. */
  at: number
  /** The name of whoever has sent it or has taken it as a copy. Null once they have left it to the group `leftTo`. */
  owner: string | null
  leftTo?: string | null
  isCopy?: boolean
  /** `at`: when it was given. */
  mark?: { at: number; items: string[]; adjustment: number }
  /** Equal for the same files. For an exam, the id of the sitting. */
  files: string
  quality: number
  result: Result | 'no grade' | 'waiting'
  isFree: boolean
}

export interface Learner {
  name: string
  /** What counts for them, whoever has sent it. */
  readonly work: Record<string, HandIn[]>
  /** `granted`: from when each extra attempt can be used. */
  decided: Record<string, Decided & { at: number; max: number; granted: number[] }>
  questions: Record<string, { at: number; text: string; answer: string | null }[]>
  group: string | null
  /** The standing extension. */
  standing: { extraDays: number; extraMinutes: number; excusedUntil: number | null }
}

export const noRecords = (): Omit<Learner, 'name' | 'work'> => ({
  ...{ decided: {}, questions: {}, group: null },
  standing: { extraDays: 0, extraMinutes: 0, excusedUntil: null },
})

export const isExam = ({ key }: Pick<Lesson, 'key'>): boolean => key === 'exam'
const checksMaximumOf = (lesson: Pick<Lesson, 'key' | 'extra'>): number => (isExam(lesson) ? 14 : 10 + lesson.extra)
export const maximumOf = (lesson: Lesson): number => checksMaximumOf(lesson) + (lesson.rubric?.pointsMax ?? 0)
export const TO_PASS = 12

/** What a grader gives work of a quality from 0 to 3. The third version of the checks breaks on the worst work. */
export function resultOf(lesson: Pick<Lesson, 'key' | 'extra' | 'version'>, quality: number): Result | 'no grade' {
  if (lesson.version === 2 && quality === 0) return 'no grade'
  const shares = [
    [0, 0.5, 0.9, 1],
    [0.2, 0.3, 1, 1],
    [0, 0.6, 0.7, 1],
  ][lesson.version]!
  return { points: Math.round(checksMaximumOf(lesson) * shares[quality]!), max: checksMaximumOf(lesson) }
}

const rulesOf = (lesson: Lesson): Rules => lesson.own ?? lesson.yaml
export const schemeOf = (lesson: Lesson): Scheme => ({ ...lesson.yamlScheme, ...lesson.ownScheme })
export const takesWork = (lesson: Lesson): boolean => lesson.isServed && lesson.withdrawn === null
export const isOpen = (lesson: Lesson, now: number): boolean => (rulesOf(lesson).opens ?? 0) <= now
export const attemptsOf = (learner: Learner, lesson: Lesson): number =>
  (rulesOf(lesson).attempts ?? Infinity) + (learner.decided[lesson.key]?.extraAttempts ?? 0)

export const cents = (points: number): number => Math.round(points * 100) / 100

/** A learner's own deadline. Standing extra days keep its time on the clock. */
function deadlineOf(learner: Learner, lesson: Lesson): number | null {
  const { due } = rulesOf(lesson)
  if (due === null) return null
  const later = due + learner.standing.extraDays * DAY
  const extension = learner.decided[lesson.key]?.extension ?? lesson.named[learner.name]?.extension
  return Math.max(due < SUMMER && later >= SUMMER ? later - HOUR : later, extension ?? 0)
}

/** Null without a deadline. */
export function isDue(learner: Learner, lesson: Lesson, now: number): boolean | null {
  const due = deadlineOf(learner, lesson)
  return due === null ? null : now >= due + MINUTE
}

export function isHeld(learner: Learner, lesson: Lesson, now: number): boolean {
  const { release } = schemeOf(lesson)
  return release === 'deadline' ? !isDue(learner, lesson, now) : release === 'on-request'
}

/** Null if the work counts as on time. */
function daysLateOf(learner: Learner, lesson: Lesson, { at }: HandIn): number | null {
  const due = deadlineOf(learner, lesson)
  const days = due === null ? 0 : Math.max(0, Math.floor((clockAt(at) - clockAt(due) - MINUTE) / DAY) + 1)
  return (learner.decided[lesson.key]?.late ?? lesson.named[learner.name]?.late ?? days > 0) ? days : null
}

/** The share of its points that work keeps. */
function creditOf(learner: Learner, lesson: Lesson, handIn: HandIn): number {
  const [{ late, penaltyPerDay }, days] = [rulesOf(lesson), daysLateOf(learner, lesson, handIn)]
  if (days === null) return 1
  return penaltyPerDay > 0 ? Math.max(late, 1 - penaltyPerDay * Math.max(days, 1)) : late
}

const hasResult = ({ result }: HandIn): boolean => typeof result === 'object'

/** The hand-ins for which the learner had an attempt. One that got no grade uses none, and the next of its day replaces it. */
function allowedOf(learner: Learner, lesson: Lesson): HandIn[] {
  const answered = (learner.work[lesson.key] ?? []).filter(({ result }) => result !== 'waiting')
  const [limit, granted] = [rulesOf(lesson).attempts ?? Infinity, learner.decided[lesson.key]?.granted ?? []]
  const daysOf = (one: HandIn): number => daysLateOf(learner, lesson, one) ?? 0
  const used = new Set<string>()
  return answered.filter((one, i) => {
    const next = answered.slice(i + 1).find(hasResult)
    if (!hasResult(one) && next && daysOf(next) === daysOf(one)) return false
    if (used.has(one.files)) return true
    if (used.size >= limit + granted.filter((from) => from <= one.at).length) return false
    if (hasResult(one) && !one.isFree) used.add(one.files)
    return true
  })
}

/** Work that has no mark of its own has the latest that was given. */
function markOf({ work }: Learner, { key, rubric }: Lesson, handIn: HandIn): number | null {
  const latest = (work[key] ?? []).flatMap((one) => one.mark ?? []).sort((a, b) => b.at - a.at)[0]
  const mark = handIn.mark ?? latest
  if (rubric === null || mark === undefined) return null
  let points = mark.adjustment + (rubric.startsFull ? rubric.pointsMax : 0)
  for (const item of rubric.items) if (mark.items.includes(item.id)) points += item.points
  return Math.max(0, Math.min(points, rubric.pointsMax))
}

/** `points` are after the penalty, and `checked` are those without the mark. */
interface Attempt {
  handIn: HandIn
  mark: number | null
  points: number
  checked: number
}

/** Hand-ins of the same files are one attempt, with the first one's time and the best result. It is null if none has any. */
function attemptsIn(learner: Learner, lesson: Lesson): (Attempt | null)[] {
  const earned = ({ result }: HandIn): number =>
    cents(((result as Result).points * checksMaximumOf(lesson)) / (result as Result).max)
  return [...Map.groupBy(allowedOf(learner, lesson), ({ files }) => files).values()].map((twins) => {
    const [handIn] = twins.filter(hasResult).sort((a, b) => earned(b) - earned(a))
    if (handIn === undefined) return null
    const [credit, mark] = [creditOf(learner, lesson, twins[0]!), markOf(learner, lesson, handIn)]
    return {
      handIn,
      mark,
      points: cents((earned(handIn) + (mark ?? 0)) * credit),
      checked: cents(earned(handIn) * credit),
    }
  })
}

/** The work that counts: the first attempt with the most points. */
export const bestOf = (learner: Learner, lesson: Lesson): Attempt | null =>
  attemptsIn(learner, lesson)
    .filter((one) => one !== null)
    .sort((a, b) => b.points - a.points)[0] ?? null

/** The lesson was due before the learner joined the class. */
export const joinedAfter = ({ standing }: Learner, lesson: Lesson): boolean =>
  (rulesOf(lesson).due ?? Infinity) <= (standing.excusedUntil ?? 0)

/** The points that the class has given by hand, out of the lesson's present maximum. */
export function givenByHand({ decided }: Learner, lesson: Lesson): number | null {
  const { points = null, max = 0 } = decided[lesson.key] ?? {}
  return points === null ? null : cents((points * maximumOf(lesson)) / max)
}

interface Grade {
  points: number | null
  isExcused: boolean
  /** Marks and bonus points do not help to pass. */
  passes: boolean
  waitsFor: 'grader' | 'marker' | 'instructor' | null
}

export function gradeOf(learner: Learner, lesson: Lesson): Grade {
  const [decided, named] = [learner.decided[lesson.key], lesson.named[learner.name] ?? {}]
  const [work, bonus] = [learner.work[lesson.key] ?? [], decided?.bonus ?? 0]
  const none = { points: null, isExcused: false, passes: false, waitsFor: null }
  if (decided?.excused || named.excused) return { ...none, isExcused: true }
  const byHand = givenByHand(learner, lesson) ?? named.points ?? null
  const [attempts, best] = [attemptsIn(learner, lesson), bestOf(learner, lesson)]
  const checked = Math.max(-1, ...attempts.map((one) => one?.checked ?? -1))
  if (byHand !== null) {
    const keepsPass = Math.min(byHand, checked) >= checksMaximumOf(lesson)
    const passes = isExam(lesson) ? byHand >= TO_PASS : byHand >= maximumOf(lesson) || keepsPass
    return { ...none, points: cents(byHand + bonus), passes }
  }
  if (attempts.includes(null) && checked < checksMaximumOf(lesson)) return { ...none, waitsFor: 'instructor' }
  if (best !== null)
    return {
      points: cents(best.points + bonus),
      isExcused: false,
      passes: checked >= (isExam(lesson) ? TO_PASS : checksMaximumOf(lesson)),
      waitsFor: lesson.rubric !== null && best.mark === null ? 'marker' : null,
    }
  const waitsFor = work.some(({ result }) => result === 'waiting') ? 'grader' : null
  if (bonus > 0) return { ...none, points: bonus, waitsFor }
  return { ...none, isExcused: work.length === 0 && joinedAfter(learner, lesson), waitsFor }
}
