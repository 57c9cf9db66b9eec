import * as z from 'zod/mini'
import { conditionSchema } from '../../../contract/recording.ts'

const noteSchema = z.union([
  z.tuple([
    z.literal('step'),
    z.int(),
    z.int(),
    z.int(),
    z.enum(['line', 'return', 'raise', 'skip']),
    z.record(z.string(), z.nullable(z.string())),
    z.nullable(z.string()),
  ]),
  z.tuple([z.literal('call'), z.int(), z.int(), z.string(), z.string()]),
  z.tuple([z.literal('condition'), z.int(), conditionSchema]),
  z.tuple([z.literal('sends'), z.int()]),
  z.tuple([z.literal('hands'), z.int(), z.enum(['message', 'grpc'])]),
  z.tuple([z.literal('value'), z.int(), z.string(), z.boolean()]),
])

/**
 * A note of python/faultline/debugger/recorder.py. Steps and calls have numbers that count within one interpreter.
 *
 * - `step`: its number, its call, line and kind, the variables that changed, and what it returned or raised;
 * - `call`: its number, the step that caused it, its file and its name;
 * - `condition`: the step at which a condition began, and its values; a second note adds the outcome;
 * - `sends`: the step that the next `send` output belongs to;
 * - `hands`: a step that has given a library something to send;
 * - `value`: a step, the value of the probe there, and whether that is an error.
 */
export type Note = z.infer<typeof noteSchema>

/** Returns null for anything else, because the learner's program can write notes too. */
export function readNote(text: string): Note | null {
  try {
    return noteSchema.parse(JSON.parse(text))
  } catch {
    return null
  }
}
