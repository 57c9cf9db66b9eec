import * as z from 'zod/mini'
import { checkRequestSchema } from './grade.ts'
import { labEventSchema } from './events.ts'

/**
 * The change that would have saved a failed run before its point of no return (SPEC E9).
 * `message`: one message arrives later, after another. `requests`: requests run one after another. `order`: messages
 * arrive in another order. `crash`: the crash happens earlier. `chance`: other random numbers. `faults`: no faults from
 * that moment on.
 */
const remedySchema = z.enum(['message', 'requests', 'order', 'crash', 'chance', 'faults'])
export type Remedy = z.infer<typeof remedySchema>

/**
 * What happened at a moment: the event of the log that shows it, and the HTTP message that arrived, if one did. (If a
 * caller has gone, the log shows only that, but the data it had sent still arrives.)
 */
const happeningSchema = z.object({
  t: z.number(),
  event: labEventSchema,
  /** `line`: "PUT /orders/1", or a status. */
  message: z.nullable(z.object({ from: z.string(), to: z.string(), line: z.string() })),
})
export type Happening = z.infer<typeof happeningSchema>

/** The last moment from which a failed run could still have succeeded. */
export const pointOfNoReturnSchema = z.object({
  /** `never`: no change saves the run, not even from its start. `passes`: the check passes when it runs again. */
  outcome: z.enum(['found', 'never', 'passes']),
  /** What happened at that moment. Before it a change could save the run, after it none could. */
  moment: z.nullable(happeningSchema),
  remedy: z.nullable(remedySchema),
  /** `message`: the message after which it should have arrived. `crash`: the crash. */
  other: z.nullable(happeningSchema),
  /** True if nothing happened between the services after it: the run could be saved until its end. */
  isLast: z.boolean(),
  /** [G60] If the check's cause has named them, the words for the lines of its crash. */
  crash: z.optional(z.string()),
  /** The number of runs that the search took. */
  runs: z.int(),
  /** False if the search reached its limit, so there may be a later moment. */
  isWhole: z.boolean(),
})
export type PointOfNoReturn = z.infer<typeof pointOfNoReturnSchema>

/** A check that failed on one seed, and the request with which it ran. */
export const bisectRequestSchema = z.object({ request: checkRequestSchema, id: z.string(), seed: z.int() })
export type BisectRequest = z.infer<typeof bisectRequestSchema>
