import { randomUUID } from 'node:crypto'
import { expect } from 'vitest'
import { leaveGroup } from './model-groups.ts'
import { moveRecords, translateMarks } from './model-move.ts'
import { noRecords, type HandIn } from './model.ts'
import { hasRecords, type Section, type Student } from './section.ts'
import type { Event, Term } from './term.ts'

/** Learners who come and go. */

const idOf = ({ path }: { path: string }): string => path.split('/').at(-1)!
export const inOtherSection = (term: Term, student: Student): Student =>
  term.everywhere(student).find((one) => one !== student)!

function takeHandIns(section: Section, { name }: Student): HandIn[] {
  const own = section.handIns.filter(({ owner }) => owner === name)
  section.handIns = section.handIns.filter((one) => !own.includes(one))
  return own
}

/** The instructor moves a present or former learner to the other section, and the platform follows. */
export async function move(term: Term, student: Student): Promise<void> {
  const { other, time } = term
  const [arrival, { section }] = [inOtherSection(term, student), term]
  // Whoever was moved away took their standing extension with them.
  if (arrival.place === 'moved') arrival.standing = noRecords().standing
  leaveGroup(section, student)
  const moving = takeHandIns(section, student)
  translateMarks(moving, section.lessons, other.lessons)
  other.handIns.push(...moving)
  moveRecords(student, arrival, time)
  ;[student.place, arrival.place, student.account.home] = ['moved', 'member', other.name]
  await term.json(term.owner, 'PUT', `${term.path}/members/${student.account.id}/class`, { to: idOf(other) })
}

export const moveLearner: Event = async (term) => {
  const student = term.dice.one([...term.members, ...term.former])
  if (student) await move(term, student)
}

/** They are back once they open an activity again. */
export async function remove(term: Term, student: Student): Promise<void> {
  await term.json(term.owner, 'DELETE', `${term.path}/members/${student.account.id}`)
  leaveGroup(term.section, student)
  student.place = 'removed'
}

export const removeLearner: Event = async (term) => {
  const student = term.dice.one(term.members)
  if (student) await remove(term, student)
}

export const deleteAccount: Event = async (term) => {
  const student = term.dice.one(term.students)
  const [{ account }, all] = [student, term.everywhere(student)]
  await term.json(await term.launch(student), 'POST', '/api/account/deletion', { name: student.name })
  account.isDeleted = true
  for (const [i, section] of term.sections.entries()) leaveGroup(section, all[i]!)
  for (const one of all.filter((own) => !hasRecords(own)))
    Object.assign(one, { ...noRecords(), place: 'none', questions: one.questions })
  if (all.some(hasRecords)) {
    if (term.dice.chance(0.8)) return
    await term.json(term.owner, 'DELETE', `/api/deleted-accounts/${account.id}`)
  }
  // Somebody else of the same name takes their place in the platform.
  Object.assign(account, { id: null, isDeleted: false, subject: `${account.subject}+` })
  for (const one of all) Object.assign(one, { ...noRecords(), place: 'none' })
  for (const section of term.sections) takeHandIns(section, student)
}

export const setArchived = (term: Term, isArchived: boolean): Promise<void> =>
  term.json(term.owner, 'PUT', `${term.path}/archive`, { isArchived })

/** The model does nothing, so the comparison afterwards finds whatever has got through. */
export async function tryToChangeArchive(term: Term, student: Student): Promise<void> {
  const [who, { id: lesson }] = [await term.launch(student), term.lessons[0]!]
  const member = `${term.path}/members/${who.id}`
  const decision = { extension: null, points: 1, late: null, excused: false, comment: '' }
  const requests: Parameters<Term['send']>[] = [
    [who, 'PUT', `${term.path}/submissions/${randomUUID()}`, { lesson, files: {} }],
    [term.owner, 'PUT', `${member}/lessons/${lesson}`, decision],
    [term.owner, 'PUT', `${term.path}/scheme`, { lessons: { [lesson]: { weight: 3 } } }],
    [term.owner, 'PUT', `${member}/class`, { to: idOf(term.other) }],
    [term.owner, 'PUT', `${term.other.path}/members/${who.id}/class`, { to: idOf(term.section) }],
    [term.owner, 'DELETE', member],
  ]
  for (const request of requests)
    expect(await (await term.send(...request)).text(), request[2]).toContain('is archived')
}
