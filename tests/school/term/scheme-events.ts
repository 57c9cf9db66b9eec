import { changeGroupOf } from './model-groups.ts'
import { isExam, schemeOf, type Lesson, type Scheme } from './model.ts'
import type { Student } from './section.ts'
import type { Event, Term } from './term.ts'

/** What an instructor decides about how lessons count, and for whom. */

export const someScheme = ({ dice: { one, chance } }: Term, lesson: Lesson): Omit<Scheme, 'release'> => ({
  weight: one([1, 2, 0.5]),
  counts: one(['normal', 'normal', 'normal', 'always', 'bonus', 'practice'] as const),
  isGroupWork: !isExam(lesson) && chance(0.7),
})

export async function changeScheme(
  term: Term,
  lesson: Lesson,
  change: Partial<Scheme>,
  dropLowest = term.section.dropLowest,
): Promise<void> {
  lesson.ownScheme = { ...lesson.ownScheme, ...change }
  term.section.dropLowest = dropLowest
  await term.json(term.owner, 'PUT', `${term.path}/scheme`, { dropLowest, lessons: { [lesson.id]: change } })
}

export const setScheme: Event = async (term) => {
  const lesson = term.dice.one(term.inGradebook)
  await changeScheme(term, lesson, someScheme(term, lesson), term.dice.one([0, 0, 1, 2]))
}

export const holdOrRelease: Event = async (term) => {
  const { one } = term.dice
  const held = term.inGradebook.find((lesson) => schemeOf(lesson).release === 'on-request')
  if (held) await changeScheme(term, held, { release: 'at-once' })
  else await changeScheme(term, one(term.inGradebook), { release: one(['deadline', 'on-request'] as const) })
}

export const WITHDRAWALS = ['those-with-a-grade', 'everybody', 'nobody'] as const

export async function withdraw(term: Term, lesson: Lesson, countsFor: (typeof WITHDRAWALS)[number]): Promise<void> {
  lesson.withdrawn = countsFor
  await term.json(term.owner, 'PUT', `${term.path}/lessons/${lesson.id}/withdrawal`, { countsFor })
}

export async function restore(term: Term, lesson: Lesson): Promise<void> {
  lesson.withdrawn = null
  await term.json(term.owner, 'DELETE', `${term.path}/lessons/${lesson.id}/withdrawal`)
}

export const withdrawOrRestore: Event = async (term) => {
  const served = term.homework.filter(({ isServed }) => isServed)
  const lesson = served.find(({ withdrawn }) => withdrawn !== null) ?? term.dice.one(served)
  if (lesson.withdrawn !== null && term.dice.chance(0.7)) await restore(term, lesson)
  else await withdraw(term, lesson, term.dice.one(WITHDRAWALS))
}

export const changeGroup: Event = async (term) => {
  const [student, group] = [term.dice.one(term.members), term.dice.one(['Red', 'Red', 'Red', 'Red', 'Blue', null])]
  if (student) await joinGroup(term, student, group)
}

/** The change applies to every lesson. The laws also try the lessons that the school proposes. */
export async function joinGroup(term: Term, student: Student, group: string | null): Promise<void> {
  if (student.account.isDeleted) return
  changeGroupOf(term.section, student, group)
  const body = { groups: { [student.account.id!]: group }, lessons: term.inGradebook.map(({ id }) => id) }
  await term.json(term.owner, 'PUT', `${term.path}/groups`, body)
}
