import { expect } from 'vitest'
import type { OwnStanding, OwnSubmission } from '../../src/contract/school-learner.ts'
import type { MarkingList, Rubric, WorkToMark } from '../../src/contract/school-marking.ts'
import type { ClassProgress } from '../../src/contract/school-teach.ts'
import { LESSON, type Person, type TestSchool } from './fixture.ts'
import { addGraded } from './grades.ts'

export const RUBRIC: Rubric = {
  pointsMax: 5,
  startsFull: true,
  items: [{ id: 'names', text: 'Unclear names', points: -2 }],
}

type Five = [Person, Person, Person, Person, Person]
const NAMES = ['One', 'Two', 'Three', 'Four', 'Five'].map((number) => `Learner ${number}`)

/** What an instructor does in a class, and what it shows. */
export function teach(test: TestSchool, id: string, instructor: Person) {
  const path = `/api/classes/${id}`
  const set = <T>(what: string, body: object) => test.json<T>(instructor, 'PUT', `${path}/${what}`, body)
  const get = <T>(what: string) => test.json<T>(instructor, 'GET', `${path}/${what}`)
  const standingOf = async (who: Person, lesson = LESSON) =>
    (await test.json<OwnStanding[]>(who, 'GET', `${path}/standings`)).find((one) => one.lesson === lesson)!
  return {
    ...{ id, path, instructor, set, get, standingOf },
    /** Takes the members of each group by its name, and those who leave theirs as `none`. */
    group<T>(groups: Record<string, Person[]>, more: object = {}) {
      const seats = Object.entries(groups).flatMap(([name, members]) =>
        members.map((one) => [one.id, name === 'none' ? null : name]),
      )
      return set<T>('groups', { groups: Object.fromEntries(seats), ...more })
    },
    tick: (isGroupWork = true, lesson = LESSON) => set('scheme', { lessons: { [lesson]: { isGroupWork } } }),
    handIn: (who: Person, points: number, lesson = LESSON) => addGraded(test, id, who, { points, lesson }),
    async setRubric(rubric: Rubric) {
      const { revision } = await get<MarkingList>(`marking/${LESSON}`)
      await set(`rubrics/${LESSON}`, { rubric, follows: revision })
    },
    async mark<T>(whose: Person, more: object = {}) {
      const { submission, revision } = await get<WorkToMark>(`members/${whose.id}/marks/${LESSON}`)
      const mark = { submission, follows: revision, items: ['names'], adjustment: 0, text: '', comments: [] }
      return set<T>(`members/${whose.id}/marks/${LESSON}`, { ...mark, ...more })
    },
    /** From the class's page, which is cached, after comparing that with each learner's own. */
    async points(people: readonly Person[], lesson = LESSON) {
      const { learners } = await get<ClassProgress>('progress')
      const all = people.map(({ id: user }) => learners.find((one) => one.id === user)!.cells[lesson]?.points ?? null)
      for (const [i, who] of people.entries()) {
        const own = await standingOf(who, lesson)
        if (!own.isHeld) expect(own.points).toBe(all[i])
      }
      return all
    },
    /** Whether any page or download of a learner has this hand-in, whose files name it. */
    async canRead(who: Person, submission: string) {
      const data = await test.json<{ submissions: object[] }>(who, 'GET', '/api/account/data')
      const listed = await test.json<OwnSubmission[]>(who, 'GET', `/api/account/submissions/${LESSON}`)
      const direct = await test.send(who, 'GET', `${path}/submissions/${submission}`)
      return direct.ok || JSON.stringify([data.submissions, listed]).includes(submission)
    },
  }
}

/** A class of five learners, in which `LESSON` is group work. */
export async function groupClass(test: TestSchool) {
  const id = await test.addClass()
  const teaching = teach(test, id, await test.addPerson('instructor', id))
  const people: Person[] = []
  for (const name of NAMES) people.push(await test.addPerson('learner', id, name))
  await teaching.tick()
  return { ...teaching, people: people as Five }
}
