import { isDeepStrictEqual } from 'node:util'
import { expect } from 'vitest'
import type { Effect } from '../../../src/contract/school-actions.ts'
import { gradeOf, isExam, schemeOf, takesWork, type Lesson, type Scheme } from './model.ts'
import { expectClassEffect } from './previews.ts'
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
  const [request, body] = [
    [term.owner, 'PUT', `${term.path}/scheme`] as const,
    { dropLowest, lessons: { [lesson.id]: change } },
  ]
  expectClassEffect(term, await term.json<Effect>(...request, { ...body, isPreview: true }), () => {
    const next = { ...schemeOf(lesson), ...change }
    if (!isDeepStrictEqual(next, schemeOf(lesson))) lesson.ownScheme = next
    term.section.dropLowest = dropLowest
  })
  await term.json(...request, body)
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
  const [address, was] = [`${term.path}/lessons/${lesson.id}/withdrawal`, lesson.withdrawn]
  for (const choice of WITHDRAWALS) {
    const effect = await term.json<Effect>(term.owner, 'PUT', address, { countsFor: choice, isPreview: true })
    expectClassEffect(term, effect, () => (lesson.withdrawn = choice))
    lesson.withdrawn = was
  }
  lesson.withdrawn = countsFor
  await term.json(term.owner, 'PUT', address, { countsFor })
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

/** Whoever has handed in nothing for a piece of group work gets the work and mark of the partner who began it. */
export async function joinGroup(term: Term, student: Student, group: string | null): Promise<void> {
  if (student.group === group) return
  const partners = term.members.filter((one) => group !== null && one.group === group)
  const gained = term.homework.flatMap((lesson) => {
    if (!takesWork(lesson) || !schemeOf(lesson).isGroupWork || student.work[lesson.key]?.length) return []
    const begun = partners
      .map(({ work, marks }) => ({
        work: (work[lesson.key] ?? []).filter(({ by }) => partners.some(({ name }) => name === by)),
        mark: marks[lesson.key],
      }))
      .filter(({ work }) => work.length > 0)
    const [first] = begun.sort((a, b) => a.work[0]!.at - b.work[0]!.at || b.work.length - a.work.length)
    if (first === undefined) return []
    student.work[lesson.key] = structuredClone(first.work)
    const mark = first.work.some(({ at }) => at === first.mark?.work) && first.mark
    if (mark) student.marks[lesson.key] = structuredClone(mark)
    return [gradeOf(student, lesson).points]
  })
  student.group = group
  for (const isPreview of [true, false]) {
    const body = { groups: { [student.account.id!]: group }, isPreview }
    const { moved, gains } = await term.json<{ moved: number; gains: { points: number | null }[] }>(
      term.owner,
      'PUT',
      `${term.path}/groups`,
      body,
    )
    expect([moved, gains.map(({ points }) => points)]).toEqual([1, gained])
  }
}
