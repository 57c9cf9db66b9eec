import * as z from 'zod/mini'
import type { LabEvent } from '../../contract/events.ts'
import { parseJson } from '../../lib/parse-json.ts'
import type { Ns } from '../../lib/time.ts'
import type { Plan } from './plan.ts'
import { isScripted, type CommandEvent } from './rules.ts'

/**
 * What the witness has seen once. It is about a task, or, if `task` is 0, about something that the platform has always
 * promised.
 */
export interface Observation {
  seq: number
  t: Ns
  task: number
  ok: boolean
  message: string
}

const lineSchema = z.object({ task: z.int(), ok: z.boolean(), message: z.string() })

/** Collects from a growing log all that a result depends on. */
export class Observations {
  readonly seen: Observation[] = []
  /** What the candidate did. */
  readonly actions: CommandEvent[] = []
  /** What colleagues did. */
  readonly deployments: CommandEvent[] = []
  readonly #plan: Plan
  /** The beginning of a line whose end is in a later event. */
  #begun = ''

  constructor(plan: Plan) {
    this.#plan = plan
  }

  add(event: LabEvent): void {
    if (event.kind === 'command') (isScripted(event, this.#plan) ? this.deployments : this.actions).push(event)
    if (event.kind !== 'stdout' || event.process !== this.#plan.rules.witness.name) return
    const lines = (this.#begun + event.text).split('\n')
    this.#begun = lines.pop()!
    for (const line of lines) {
      const read = lineSchema.safeParse(parseJson(line))
      if (read.success) this.seen.push({ seq: event.seq, t: event.t, ...read.data })
    }
  }
}

/** A task counts as repaired from the first of a row of good observations that lasts this long. */
const STEADY: Ns = 60e9

/**
 * Returns the observation with which the trouble was over, or null. `isOver`: the observations end with the sitting, so
 * a shorter row at their end counts, too.
 */
export function findRepair(seen: readonly Observation[], isOver: boolean): Observation | null {
  let first: Observation | null = null
  for (const one of seen) {
    first = one.ok ? (first ?? one) : null
    if (first !== null && one.t - first.t >= STEADY) return first
  }
  return isOver ? first : null
}
