import { randomBytes, randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { setTimeout as pause } from 'node:timers/promises'
import { selectTextFiles } from '../../src/contract/files.ts'
import type { Lesson } from '../../src/contract/lesson.ts'
import type { SaveResponse, WorkChanges } from '../../src/contract/school-learner.ts'
import type { LessonStanding, Submission } from '../../src/contract/school.ts'
import { overlay } from '../../src/course/lesson/overlay.ts'
import { diceOf } from '../../tools/grading/dice.ts'
import { vary } from '../../tools/grading/vary.ts'
import type { MadeUpClass } from '../../tools/school/learners.ts'

const DRAFT_EVERY_MS = 10_000
/** A draft is a compressed diff against the starter, in Base64. */
const DRAFT_BYTES = 1500

/** A class that works on one lesson. Like the page, a learner repeats a request that got no response. */
export class Learners {
  /** How long each saved draft took, in ms from when it was due. */
  draftTimes: number[] = []
  /** The acknowledged submissions of each learner. */
  readonly #acknowledged = new Map<string, string[]>()
  readonly #revisions = new Map<string, number>()
  readonly #class: MadeUpClass
  readonly #lesson: Lesson
  readonly #origin: () => Promise<string>

  constructor(made: MadeUpClass, lesson: Lesson, origin: () => Promise<string>) {
    this.#class = made
    this.#lesson = lesson
    this.#origin = origin
  }

  /** Everybody saves a draft every ten seconds, evenly spread, until `work` is done. */
  async whileDrafting<T>(work: () => Promise<T>): Promise<T> {
    const done = new AbortController()
    const ended = once(done.signal, 'abort')
    const { tokens } = this.#class
    const began = performance.now()
    this.draftTimes = []
    const draft = async (token: string, i: number): Promise<void> => {
      // A slow response makes the next draft late, and that counts too.
      for (let due = began + (i / tokens.length) * DRAFT_EVERY_MS; ; due += DRAFT_EVERY_MS) {
        await Promise.race([pause(Math.max(0, due - performance.now())), ended])
        if (done.signal.aborted) return
        await this.#saveDraft(token)
        this.draftTimes.push(performance.now() - due)
      }
    }
    const [result] = await Promise.all([work().finally(() => done.abort()), ...tokens.map(draft)])
    return result
  }

  async #saveDraft(token: string): Promise<void> {
    const follows = this.#revisions.get(token) ?? 0
    const value = { version: { bench: follows + 1 }, diff: randomBytes(DRAFT_BYTES).toString('base64') }
    const { status, body } = await this.#send(token, 'PUT', `/api/drafts/${this.#lesson.id}`, { follows, value })
    if (status !== 200 && status !== 409) throw new Error(`a draft was refused: ${status} ${JSON.stringify(body)}`)
    this.#revisions.set(
      token,
      status === 200 ? (body as SaveResponse).revision : await this.#revisionOf(token, value.diff),
    )
  }

  /** A save is refused if it had succeeded, but a kill took the response. Any other cause is a lost draft. */
  async #revisionOf(token: string, diff: string): Promise<number> {
    const { body } = await this.#send(token, 'POST', '/api/account/changes', { drafts: {}, progress: {} })
    const [stored] = (body as WorkChanges).drafts
    if (stored?.value?.diff !== diff) throw new Error('an acknowledged draft was lost')
    return stored.revision
  }

  /** Everybody reports one run of Check within `ms`. */
  async runCheck(ms: number): Promise<void> {
    const { id: lesson, points } = this.#lesson
    const run = { lesson, points, pointsMax: points, failed: [], code: null }
    const one = async (token: string, i: number, { length }: string[]): Promise<void> => {
      await pause((i / length) * ms)
      const { status } = await this.#send(token, 'POST', this.#inClass('check-runs'), run)
      if (status !== 204) throw new Error(`a run of Check was refused: ${status}`)
    }
    await Promise.all(this.#class.tokens.map(one))
  }

  /** So many hand in a correct solution within `ms`. All solutions differ, so no grade can be reused. */
  async handIn(count: number, ms: number): Promise<void> {
    const { start, solution, id: lesson } = this.#lesson
    const one = async (token: string, i: number): Promise<void> => {
      await pause((i / count) * ms)
      const id = randomUUID()
      const files = selectTextFiles(overlay(start, solution))
      for (const name of Object.keys(solution).filter((path) => path.endsWith('.py')))
        files[name] = `${vary(files[name]!, diceOf(i, name))}\n# ${id}\n`
      const { status, body } = await this.#send(token, 'PUT', this.#inClass(`submissions/${id}`), { lesson, files })
      if (status !== 200) throw new Error(`a submission was refused: ${status} ${JSON.stringify(body)}`)
      this.#acknowledged.set(token, [...(this.#acknowledged.get(token) ?? []), id])
    }
    await Promise.all(this.#class.tokens.slice(0, count).map(one))
  }

  /** Asks as each learner. Lost: an acknowledged submission without full marks. Doubled: an attempt too many. */
  async audit(): Promise<{ lost: number; doubled: number }> {
    let [lost, doubled] = [0, 0]
    for (const [token, ids] of this.#acknowledged) {
      for (const id of ids) {
        const { body } = await this.#send(token, 'GET', this.#inClass(`submissions/${id}`))
        if ((body as Partial<Submission>).result?.points !== this.#lesson.points) lost++
      }
      const [standing] = (await this.#send(token, 'GET', this.#inClass('standings'))).body as LessonStanding[]
      doubled += Math.max(0, standing!.attempts - ids.length)
    }
    return { lost, doubled }
  }

  #inClass = (rest: string): string => `/api/classes/${this.#class.id}/${rest}`

  async #send(token: string, method: string, path: string, sent?: object): Promise<{ status: number; body: unknown }> {
    const request = { method, headers: { authorization: `Bearer ${token}` }, body: sent ? JSON.stringify(sent) : null }
    for (;;) {
      const origin = await this.#origin()
      try {
        const response = await fetch(origin + path, request)
        return { status: response.status, body: response.status === 204 ? null : await response.json() }
      } catch {
        await pause(1000)
      }
    }
  }
}
