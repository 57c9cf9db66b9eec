import type { EventKind, EventOf, LabEvent } from '../../../contract/events.ts'
import type { DebugTarget } from '../../../contract/debug-target.ts'
import type { CheckResult, Finding } from '../../../contract/grade.ts'
import type { Observation } from './observations.ts'
import type { ObservedReplay } from './replay.ts'
import { placeText, type Line, type Sources } from './learner-sources.ts'
import { groupBy } from '../../../lib/group-by.ts'

/** A finding. `mistake`: it is wrong whatever the lesson is about, and this identifies it. */
export interface CauseFinding extends Finding {
  mistake?: string
  /** [DB10] Set if it happened where no request leads. */
  debug?: DebugTarget
}

/** A request, and the events until the next one on its connection, during which its handler may still work. */
export interface Call {
  request: EventOf<'http.request'>
  outcome: EventOf<'http.response'> | EventOf<'http.failed'> | undefined
  until: number
}

/** When something happened, and for which connection. */
export type Origin = Pick<Observation, 'seq' | 'conn'>

const VARIABLES = 6

export const getEventOrigin = ({ seq, aside }: LabEvent): Origin => ({ seq, conn: aside?.work?.[0] })
export const getCallStatus = ({ outcome }: Call): number => (outcome?.kind === 'http.response' ? outcome.status : 0)
export const requestText = ({ request }: Call): string => `\`${request.method} ${request.path.slice(0, 120)}\``

export const belongsToCall = ({ request, until }: Call, { seq, conn }: Origin): boolean =>
  conn === request.conn && seq > request.seq && seq <= until

/** Makes a finding about some lines, in the order of their files, with the variables that they name. */
export function createFinding(
  text: string,
  lines: (Line | undefined)[],
  variables: Finding['variables'] = [],
): CauseFinding {
  const unique = new Map(lines.flatMap((line) => (line ? [[placeText(line), line]] : [])))
  const files = groupBy(unique.values(), ({ file }) => file)
  const code = [...files.values()].flatMap((same) => same.toSorted((a, b) => a.line - b.line))
  const names = new Set([...unique.values()].flatMap((line) => line.text.match(/(?<![.\w])[\p{L}_][\p{L}\w]*/gu) ?? []))
  const values = new Map(variables)
  const named = [...names].flatMap((name): Finding['variables'] =>
    values.has(name) ? [[name, values.get(name)!]] : [],
  )
  return { text, code, variables: named.slice(0, VARIABLES) }
}

/** Everything that is known about one failed check. */
export class FailureContext {
  readonly sources: Sources
  readonly log: readonly LabEvent[]
  readonly observations: readonly Observation[]
  readonly calls: readonly Call[]
  /** The request that the failure is about, if it is about one that arrived. */
  readonly call: Call | undefined
  /** That request, and the calls that were made for it. */
  readonly tree: readonly Call[]
  /** Whether the check has broken something itself, so that errors are to be expected. */
  readonly isDisturbed: boolean
  readonly #message: string
  /** The request went to a function, whose platform passes it on, and no other was under way. */
  readonly #isRelayed: boolean

  constructor(
    sources: Sources,
    { log, observations }: ObservedReplay,
    { request, message }: Pick<CheckResult, 'request' | 'message'>,
  ) {
    this.#message = message
    sources.meet(log)
    this.sources = sources
    this.log = log
    this.observations = observations
    this.isDisturbed = this.events('command').some(({ command }) => !['http', 'publish'].includes(command.type))
    this.calls = callsIn(log)
    this.call = request === undefined ? undefined : this.calls.find((call) => call.request.request === request)
    this.tree = this.call ? this.treeOf(this.call) : []
    const { call } = this
    const overlaps = ({ request: other, outcome }: Call): boolean =>
      other.request !== undefined &&
      other.seq < (call!.outcome?.seq ?? Infinity) &&
      (outcome?.seq ?? Infinity) > call!.request.seq
    this.#isRelayed =
      call !== undefined && sources.isPlatform(call.request.to) && this.calls.filter(overlaps).length === 1
  }

  events<K extends EventKind>(kind: K): EventOf<K>[] {
    return this.log.filter((event): event is EventOf<K> => event.kind === kind)
  }

  treeOf(root: Call): Call[] {
    const tree = [root]
    for (const call of this.calls)
      if (tree.some((parent) => belongsToCall(parent, getEventOrigin(call.request)))) tree.push(call)
    return tree
  }

  /** Whether something was done for the request that the failure is about. Without such a request, everything counts. */
  concerns(origin: Origin): boolean {
    if (this.#isRelayed) return this.isMeanwhile(origin)
    return this.call === undefined || this.tree.some((call) => belongsToCall(call, origin))
  }

  /** Whether something happened while that request was under way, whoever it was for. */
  isMeanwhile({ seq }: Pick<Origin, 'seq'>): boolean {
    return this.call === undefined || (seq > this.call.request.seq && seq <= (this.call.outcome?.seq ?? Infinity))
  }

  /** Whether the check may have wanted the status that its request got. It has not, if it says that it expected another. */
  get isStatusWanted(): boolean {
    const status = String(this.call ? getCallStatus(this.call) : 0)
    const [observed = '', ...expected] = this.#message.split(/\bexpected\b/)
    const wanted = expected.join(' ')
    return !observed.includes(status) || wanted === '' || wanted.includes(status) || wanted.includes(`${status[0]}xx`)
  }

  /** Whether the check says that it expected the status that its request got. */
  get isStatusExpected(): boolean {
    const status = String(this.call ? getCallStatus(this.call) : 0)
    const [, ...expected] = this.#message.split(/\bexpected\b/)
    return new RegExp(`\\b(${status}|${status[0]}xx)\\b`).test(expected.join(' '))
  }

  /** Whether the check's message has a word. */
  says(word: string): boolean {
    return this.#message.split(/\W+/).includes(word)
  }

  observedFor(call: Call): Observation[] {
    const isRelayed = this.#isRelayed && call === this.call
    return this.observations.filter((one) => (isRelayed ? this.isMeanwhile(one) : belongsToCall(call, one)))
  }
}

function callsIn(log: readonly LabEvent[]): Call[] {
  const calls = new Map<number, Call>()
  const latest = new Map<number, Call>()
  for (const event of log) {
    if (event.kind === 'http.request') {
      const before = latest.get(event.conn)
      if (before) before.until = event.seq
      const call = { request: event, outcome: undefined, until: Infinity }
      calls.set(event.exchange, call)
      latest.set(event.conn, call)
    } else if ((event.kind === 'http.response' || event.kind === 'http.failed') && calls.has(event.exchange))
      calls.get(event.exchange)!.outcome = event
  }
  return [...calls.values()]
}
