import * as z from 'zod/mini'
import type { ObservedOutput } from '../../../contract/process.ts'

const text = z.string().check(z.maxLength(1000))
const list = <T extends z.ZodMiniType>(item: T) => z.array(item).check(z.maxLength(100))
/** `file` is a path in the container. */
const place = { file: text, line: z.int() }
const maybePlace = { file: z.optional(text), line: z.optional(z.int()) }
const variables = list(z.tuple([text, text]))
/** A place in a function. `first`: its first line, which is that of its decorator. */
const left = { ...place, name: text, first: z.int() }
/** The number of a task or thread in its process, and the program's own lines that it is in, outermost first. */
const position = { task: z.int(), stack: list(z.tuple([text, z.int()])) }
const errors = list(z.object({ field: list(text), message: text, input: text }))

/** What python/faultline/observer reports. It runs beside the learner's code, so nothing is taken on trust. */
const observationSchema = z.discriminatedUnion('kind', [
  /** `isImport`: it runs because a module is being imported. */
  z.object({ kind: z.literal('line'), ...left, ...position, isImport: z.boolean() }),
  /** A function has ended, and its task is back in the line that called it, if that is the program's own. */
  z.object({ kind: z.literal('leave'), ...position }),
  /** The sandbox says this: a write to a volume has become durable. */
  z.object({ kind: z.literal('sync') }),
  /** The kernel says this: the process would have been killed now. */
  z.object({ kind: z.literal('spared') }),
  /** A function that a library has called returns. */
  z.object({ kind: z.literal('return'), ...left, value: text, variables }),
  /**
   * An exception has reached one of the program's frames. `number` identifies it within its process. `context`: the
   * number of the one that was under way when it was raised, or 0.
   */
  z.object({
    kind: z.literal('raise'),
    ...place,
    number: z.int(),
    context: z.int(),
    type: text,
    message: text,
    variables,
  }),
  /** It has left the program's code. */
  z.object({ kind: z.literal('escape'), ...left, number: z.int(), endsTask: z.boolean() }),
  /** A coroutine that was made at this place has not started. `isDropped`: and it never will. */
  z.object({ kind: z.literal('coroutine'), ...place, name: text, isDropped: z.boolean() }),
  /** An HTTP request is sent: `GET /stock`. */
  z.object({ kind: z.literal('call'), ...place, request: text }),
  /** SQLite runs a statement. */
  z.object({ kind: z.literal('statement'), ...maybePlace, connection: z.number(), verb: text }),
  /** A session of SQLAlchemy has a change to write. */
  z.object({ kind: z.literal('change'), ...place }),
  /** It commits. `isAhead`: it has begun a block that commits at its end. */
  z.object({ kind: z.literal('commit'), isAhead: z.boolean() }),
  /** No route matches the request. */
  z.object({ kind: z.literal('unrouted'), routes: list(z.object({ methods: list(text), path: text, ...place })) }),
  /** The request has failed validation for the handler at this place. */
  z.object({ kind: z.literal('invalid'), ...maybePlace, errors }),
  /** What the handler returned does not fit its response model. */
  z.object({ kind: z.literal('unfit'), errors }),
])

export type Observation = z.infer<typeof observationSchema> & Omit<ObservedOutput, 'text'>
export type ObservationOf<K extends Observation['kind']> = Extract<Observation, { kind: K }>

/** Returns null for anything that is not an observation. */
export function readObservation({ text: json, ...origin }: ObservedOutput): Observation | null {
  try {
    return { ...observationSchema.parse(JSON.parse(json)), ...origin }
  } catch {
    return null
  }
}

export const ofKind = <K extends Observation['kind']>(all: readonly Observation[], ...kinds: K[]): ObservationOf<K>[] =>
  all.filter((one): one is ObservationOf<K> => (kinds as string[]).includes(one.kind))
