import type { Step } from '../../../contract/workload.ts'
import { withHeaders, type Header } from '../../scenario/scenario.ts'
import { getResponseStatus, succeeded, type SentRequest } from '../../scenario/sent-requests.ts'
import { buildRequest, type Slot } from './build-request.ts'
import { isReference, KnownValues, buildPlaceholder, type KnownValue } from './known-values.ts'
import { formatEndpoint, type Operation } from './operations.ts'
import { repairOperation } from './repair.ts'
import type { Style } from './samples.ts'
import type { Trials } from './trials.ts'

const MAX_REPAIRS = 3
/** How often the other ways to show a session are tried, before a 401 or 403 is taken at its word. */
const MAX_DOUBTS = 3

/** The last request that was tried for an operation. */
export interface Attempt {
  operation: Operation
  step: Step
  sent: SentRequest
  /** The values that it has chosen itself. */
  chosen: Map<string, string>
}

const ROLES: Record<string, Step['role']> = { POST: 'create', GET: 'read', DELETE: 'delete' }

/** Tries an operation with one request after the other until one succeeds, and remembers what that yields. */
export class Attempts {
  readonly known = new KnownValues()
  /** The ways to show that a request is signed in. The first is the one in use. */
  sessions: Header[][] = []
  readonly #trials: Trials
  #serial = 0
  #doubts = MAX_DOUBTS

  constructor(trials: Trials) {
    this.#trials = trials
  }

  /** What an operation refers to, each with the value that is known for it. */
  referencesOf(operation: Operation): { slot: Slot; known: KnownValue | undefined }[] {
    const slots: Slot[] = []
    buildRequest(operation, 'plain', 0, (slot) => void slots.push(slot))
    return slots
      .filter(({ name, after }) => after !== undefined || (isReference(name) && !/^(uu)?id$|^pk$/.test(name)))
      .map((slot) => ({ slot, known: this.known.find(operation, slot) }))
  }

  /** `given`: values that must be used. Null if no request could be made. */
  async attempt(original: Operation, given?: (slot: Slot) => string | undefined): Promise<Attempt | null> {
    const styles: Style[] = ['rich', 'plain', 'numeric']
    const tried = new Set<string>()
    let [operation, repairs] = [original, 0]
    let first: Attempt | null = null
    for (let style = styles.shift(); style !== undefined; style = styles.shift()) {
      const shape = JSON.stringify(this.#build(operation, style, 0, given).request)
      if (tried.has(shape)) continue
      tried.add(shape)
      const attempt = await this.#signedIn(operation, style, given)
      if (attempt === null || succeeded(attempt.sent)) return attempt
      const status = getResponseStatus(attempt.sent)
      const better =
        (status === 400 || status === 422) && repairs++ < MAX_REPAIRS && repairOperation(operation, attempt.sent)
      if (better) {
        operation = better
        styles.unshift(style)
      }
      // A request that has passed validation tells more than one that has not.
      if (first === null || [400, 422].includes(getResponseStatus(first.sent))) first = attempt
      if ([0, 401, 403, 405].includes(status)) break
    }
    return first
  }

  /** Adds a successful request to the set-up, so that later ones can use its values. */
  keep({ operation, step, sent, chosen }: Attempt, thing?: string): void {
    this.#trials.workload.setup.push(step)
    if (step.role !== 'sign-in') this.known.learn(operation, sent, step.role === 'read' ? new Map() : chosen, thing)
  }

  async #signedIn(operation: Operation, style: Style, given?: (slot: Slot) => string | undefined) {
    const [usual = [], ...others] = this.sessions
    const attempt = await this.#send(operation, style, usual, given)
    if (!attempt || !isRefused(attempt.sent) || this.#doubts-- <= 0) return attempt
    for (const other of others) {
      const again = await this.#send(operation, style, other, given)
      if (!again || isRefused(again.sent)) continue
      this.sessions = [other]
      return again
    }
    return attempt
  }

  async #send(operation: Operation, style: Style, session: Header[], given?: (slot: Slot) => string | undefined) {
    const { request, mark, fields } = this.#build(operation, style, ++this.#serial, given)
    const role = ROLES[operation.method] ?? 'update'
    const fixed = [...this.#trials.headers, ...session]
    // A header that the description requires gets a made-up value only if there is no real one.
    const own = request.headers.filter(([name]) => !fixed.some(([other]) => other.toLowerCase() === name))
    const step: Step = {
      endpoint: formatEndpoint(operation),
      role,
      request: withHeaders(withHeaders({ ...request, headers: own }, this.#trials.headers), session),
      yields: [],
      ...(mark !== undefined && role !== 'read' && { mark }),
      readBy: [],
      status: 0,
    }
    const sent = await this.#trials.step(step, 0)
    if (sent === null) return null
    step.status = getResponseStatus(sent)
    const chosen = new Map([...fields].filter(([, text]) => !/\{\{(?!round\}\})/.test(text)))
    return { operation, step, sent, chosen }
  }

  #build(operation: Operation, style: Style, serial: number, given?: (slot: Slot) => string | undefined) {
    const inPath = this.referencesOf(operation).filter(({ slot }) => slot.after !== undefined)
    const own = operation.method === 'POST' ? undefined : inPath.at(-1)
    return buildRequest(operation, style, serial, (slot) => {
      const value = given?.(slot)
      if (value !== undefined) return value
      // An update leaves alone the field by which its address finds the thing.
      const isOwnKey = slot.after === undefined && [own?.slot.name, own?.known?.field].includes(slot.name)
      const known = isOwnKey ? own?.known : this.known.find(operation, slot)
      if (known === undefined) return undefined
      if (!known.step.yields.includes(known.yielded)) known.step.yields.push(known.yielded)
      return buildPlaceholder(known, slot)
    })
  }
}

const isRefused = (sent: SentRequest): boolean => getResponseStatus(sent) === 401 || getResponseStatus(sent) === 403
