import { expect } from 'vitest'
import type { ExplainedTotal } from '../../../src/contract/scheme.ts'
import type { Cell, GradePage } from '../../../src/contract/school-teach.ts'
import type { Jobs } from '../../../src/school/pg-boss.ts'
import type { Person, TestSchool } from '../fixture.ts'
import { takeJobs } from '../term/jobs.ts'
import { HOUR } from '../term/model.ts'
import { eveningOfDay, type Campus } from './campus.ts'
import { Secrets } from './secrets.ts'
import { LEARNERS, type Who } from './steps.ts'

export type Method = 'POST' | 'PUT' | 'DELETE'

/** A learner's row in the gradebook of their section. */
export type Row = ExplainedTotal & { cells: Record<string, Cell> }
/** It lacks those who have been removed. */
export type Gradebook = Partial<Record<Who, Row>>

/** The statuses with which the school refuses a step that makes no sense at its moment. */
const REFUSALS = [404, 409, 422, 429]

/** A refusal ends a step, and the term goes on. */
export class Refusal extends Error {}

export const nameOf = (who: Who): string => `Learner ${who}`

/** One performance of a term: its people and sections, and the requests that they make. It works out no grade. */
export class Play {
  readonly campus: Campus
  readonly test: TestSchool
  /** Only the original is on the platform, and has its laws checked at each step. */
  readonly isTwin: boolean
  instructor!: Person
  readonly learners = {} as Record<Who, Person>
  /** The ids of the classes. The second is made when somebody first moves. */
  readonly sections: string[] = []
  readonly homes = {} as Record<Who, string>
  readonly removed = new Set<Who>()
  readonly secrets = new Secrets()
  /** By learner and lesson: the text of the latest hand-in. */
  readonly latestWork = new Map<string, string>()
  /** By the step in which the staff judged work: the marker of what they marked, or the doubt that they settled. */
  readonly marked = new Map<number, string>()
  /** The place in the term of the present step. */
  step = 0
  waiting: Jobs['grade'][] = []
  formerLearnersMoved = 0
  day = 0
  /** The responses since the last change, so that no law pays for a look that another has just taken. */
  readonly #seen = new Map<string, string>()

  constructor(campus: Campus, isTwin: boolean) {
    this.campus = campus
    this.test = campus.test
    this.isTwin = isTwin
  }

  async begin(): Promise<void> {
    const { test } = this
    this.goToDay(0)
    const id = await test.addClass('Section A')
    this.instructor = await test.addPerson('instructor', id)
    for (const who of LEARNERS) {
      this.learners[who] = await test.addPerson('learner', id, nameOf(who))
      this.homes[who] = id
    }
    await this.addSection(id)
  }

  async addSection(id: string): Promise<void> {
    this.sections.push(id)
    const learners = LEARNERS.map((who) => this.learners[who].id)
    if (!this.isTwin) await this.campus.link(id, learners)
  }

  /** Steps happen around noon, so that their order decides no lateness. The simulated term tests a deadline's minute. */
  goToDay(day: number): void {
    this.day = day
    this.test.time = eveningOfDay(day) - 12 * HOUR
    this.forget()
  }

  /** Whoever has left a group has copies of its waiting work, and those wait too. */
  async beginStep(place: number): Promise<void> {
    this.step = place
    if (this.waiting.length > 0) this.waiting.push(...(await takeJobs(this.test.school, 'grade')))
  }

  /** Call it after any change that was no request. */
  forget(): void {
    this.#seen.clear()
  }

  place(who: Who, section: string, isRemoved: boolean): void {
    this.homes[who] = section
    if (isRemoved) this.removed.add(who)
    else this.removed.delete(who)
  }

  get members(): Who[] {
    return LEARNERS.filter((who) => !this.removed.has(who))
  }

  /** The start of the routes of a learner's section. */
  pathOf(who: Who): string {
    return `/api/classes/${this.homes[who]}`
  }

  /** Whatever a learner gets is searched for the work of others. */
  async #request(who: Who | 'instructor', method: string, address: string, body?: unknown): Promise<string> {
    const response = await this.test.send(
      who === 'instructor' ? this.instructor : this.learners[who],
      method,
      address,
      body,
    )
    const text = await response.text()
    if (who !== 'instructor') this.secrets.expectOnlyTheirs(who, text, address)
    if (REFUSALS.includes(response.status)) throw new Refusal(`${method} ${address}: ${response.status} ${text}`)
    expect(response.status, `${method} ${address}: ${text}`).toBeLessThan(300)
    return text
  }

  async send<T>(who: Who | 'instructor', method: Method, address: string, body?: unknown): Promise<T> {
    this.forget()
    this.test.time += 1000
    return JSON.parse((await this.#request(who, method, address, body)) || 'null') as T
  }

  async readText(who: Who | 'instructor', address: string): Promise<string> {
    const key = `${who} ${address}`
    if (!this.#seen.has(key)) this.#seen.set(key, await this.#request(who, 'GET', address))
    return this.#seen.get(key)!
  }

  async read<T>(who: Who | 'instructor', address: string): Promise<T> {
    return JSON.parse(await this.readText(who, address)) as T
  }

  /** Both sections' together. */
  async gradebook(): Promise<Gradebook> {
    const book: Gradebook = {}
    for (const section of this.sections) {
      const { rows } = await this.read<GradePage>('instructor', `/api/classes/${section}/grades`)
      const expected = this.members.filter((who) => this.homes[who] === section)
      expect(rows.map(({ name }) => name).sort(), 'the members of a section').toEqual(expected.map(nameOf).sort())
      for (const who of expected) {
        const { cells, total, outOf, lessons } = rows.find(({ name }) => name === nameOf(who))!
        book[who] = { cells, total, outOf, lessons }
      }
    }
    return book
  }
}

/** Returns null if the school refuses. */
export const unlessRefused = <T>(attempt: Promise<T>): Promise<T | null> =>
  attempt.catch((error: unknown) => {
    if (error instanceof Refusal) return null
    throw error
  })
