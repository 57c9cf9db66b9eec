import { noRecords, type HandIn, type Learner, type Lesson } from './model.ts'

/** A move between sections as the manual describes it. It shares no code with the school. */

type Decision = Learner['decided'][string]

const byTime = (a: { at: number }, b: { at: number }): number => a.at - b.at
const inOrder = <T extends { at: number }>(some: T[], more: T[]): T[] => [...some, ...more].sort(byTime)
const later = (one: number | null, other: number | null): number | null => Math.max(one ?? 0, other ?? 0) || null

function join<T>(into: Record<string, T>, from: Record<string, T>, both: (one: T, other: T) => T): void {
  for (const [key, value] of Object.entries(from)) into[key] = key in into ? both(into[key]!, value) : value
}

/** What either section has granted is granted once, and the later points by hand stand. */
function combine(first: Decision, second: Decision, at: number): Decision {
  const { points, max } = second.points === null ? first : second
  const { extraAttempts, granted } = first.extraAttempts > second.extraAttempts ? first : second
  return {
    ...{ at, points, max, extraAttempts, granted },
    extension: later(first.extension, second.extension),
    late: second.late ?? first.late,
    excused: first.excused || second.excused,
    extraMinutes: Math.max(first.extraMinutes, second.extraMinutes),
    bonus: Math.max(first.bonus, second.bonus),
  }
}

/** A mark keeps the points of the items that the other section's rubric lacks, as an adjustment. */
export function translateMarks(moving: readonly HandIn[], here: readonly Lesson[], there: readonly Lesson[]): void {
  const rubricOf = (lessons: readonly Lesson[], { lesson }: HandIn) => lessons.find(({ key }) => key === lesson)?.rubric
  for (const handIn of moving) {
    const [{ mark }, rubric, other] = [handIn, rubricOf(here, handIn), rubricOf(there, handIn)]
    if (!mark || !rubric || !other) continue
    const given = rubric.items.filter(({ id }) => mark.items.includes(id))
    const kept = given.filter(({ id }) => other.items.some((one) => one.id === id))
    const lost = given.reduce((sum, item) => sum + (kept.includes(item) ? 0 : item.points), 0)
    handIn.mark = { ...mark, items: kept.map(({ id }) => id), adjustment: mark.adjustment + lost }
  }
}

/** Takes along all records but the hand-ins and the group, and leaves nothing behind but the standing extension. */
export function moveRecords(from: Learner, to: Learner, now: number): void {
  join(to.questions, from.questions, inOrder)
  join(to.decided, from.decided, (one, other) =>
    one.at < other.at ? combine(one, other, now) : combine(other, one, now),
  )
  to.standing = {
    extraDays: Math.max(from.standing.extraDays, to.standing.extraDays),
    extraMinutes: Math.max(from.standing.extraMinutes, to.standing.extraMinutes),
    excusedUntil: later(from.standing.excusedUntil, to.standing.excusedUntil),
  }
  Object.assign(from, { ...noRecords(), standing: from.standing })
}
