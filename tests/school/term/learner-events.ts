import { nearEvening } from './calendar.ts'
import { attemptsOf, bestOf, givenByHand, isExam, maximumOf, type Learner, type Lesson } from './model.ts'
import type { Student } from './section.ts'
import type { Event, Term } from './term.ts'

/** What an instructor decides about one learner. */

const UNDECIDED = {
  extension: null,
  late: null,
  excused: false,
  extraAttempts: 0,
  extraMinutes: 0,
  bonus: 0,
  granted: [],
}

export async function change(
  term: Term,
  student: Student,
  lesson: Lesson,
  given: Partial<Learner['decided'][string]>,
  countsEarlierWork = 'extraAttempts' in given && term.dice.chance(0.25),
): Promise<void> {
  const { granted: earlier, ...present } = student.decided[lesson.key] ?? UNDECIDED
  const next = { ...present, points: givenByHand(student, lesson), ...given, at: term.time, max: maximumOf(lesson) }
  const granted = Array.from({ length: next.extraAttempts }, (_, i) =>
    countsEarlierWork ? 0 : (earlier[i] ?? term.time),
  )
  const body = { ...next, countsEarlierWork, comment: String(term.time) }
  student.decided[lesson.key] = { ...next, granted }
  await term.json(term.owner, 'PUT', `${term.path}/members/${student.account.id}/lessons/${lesson.id}`, body)
}

/** Picks a learner and a lesson: for choice, ones that `suit`, because chance alone would seldom find them. */
function pickCell(term: Term, suit: (student: Student, lesson: Lesson) => boolean): [Student, Lesson] | undefined {
  const cells = term.members.flatMap((student) =>
    term.inGradebook.map((lesson): [Student, Lesson] => [student, lesson]),
  )
  const suitable = cells.filter((cell) => suit(...cell))
  return term.dice.one(suitable.length > 0 ? suitable : cells)
}

export const decide: Event = async (term) => {
  const { one, chance } = term.dice
  const [student, lesson] = [one(term.members), one(term.inGradebook)]
  if (!student) return
  const max = maximumOf(lesson)
  await change(term, student, lesson, {
    extension: chance(0.4) ? nearEvening(term) : null,
    points: chance(0.3) ? one([0, 7.5, max, max]) : null,
    late: one([null, null, null, true, false]),
    excused: chance(0.1),
    extraAttempts: one([0, 0, 1, 2]),
    extraMinutes: isExam(lesson) ? one([0, 45, 120]) : 0,
  })
}

export const grantAttempt: Event = async (term) => {
  const cell = pickCell(
    term,
    (student, lesson) => (student.work[lesson.key]?.length ?? 0) > attemptsOf(student, lesson),
  )
  if (cell) await change(term, ...cell, { extraAttempts: (cell[0].decided[cell[1].key]?.extraAttempts ?? 0) + 1 })
}

export const givePointsByHand: Event = async (term) => {
  const cell = pickCell(term, (student, lesson) => !isExam(lesson) && bestOf(student, lesson) !== null)
  if (cell) await change(term, ...cell, { points: term.dice.one([1, 4.5]) })
}

export const giveBonus: Event = async (term) => {
  const cell = pickCell(term, ({ work }, { key }) => work[key]?.[0]?.result === 'waiting')
  if (cell) await change(term, ...cell, { bonus: term.dice.one([0, 1.5, 3]) })
}

export async function extendBy(term: Term, student: Student, standing: Learner['standing']): Promise<void> {
  student.standing = standing
  await term.json(term.owner, 'PUT', `${term.path}/members/${student.account.id}/accommodation`, standing)
}

export const extendAll: Event = async (term) => {
  const { one, chance } = term.dice
  const student = one(term.members)
  const excusedUntil = chance(0.3) ? nearEvening(term) : null
  if (student) await extendBy(term, student, { extraDays: one([0, 1, 3]), extraMinutes: one([0, 30]), excusedUntil })
}
