import * as z from 'zod/mini'
import type { Files } from '../../contract/files.ts'
import type { SpareEngine } from '../../contract/runtime.ts'
import { askProgram, patchSchema, selectPython } from '../locate/python-program.ts'

/** What python/defence/defend.py says about every mistake. */
export const mistakeSchema = z.object({
  /** Names the mistake, whatever the seed. */
  id: z.string(),
  file: z.string(),
  line: z.int(),
  /** It matters only when one of these blocks of code runs. A declaration can also keep a request from getting there. */
  blocks: z.array(z.string()),
  isDeclaration: z.boolean(),
  definition: z.object({ name: z.string(), kind: z.string(), lines: z.tuple([z.int(), z.int()]) }),
  patches: z.array(patchSchema),
})

const triggerSchema = z.enum([
  /** An HTTP dependency responds very late, refuses connections, returns errors, or does the work and its response is lost. */
  'slow',
  'outage',
  'errors',
  'lost-response',
  /** Many customers want the same thing at once, or one sends the same request again. */
  'crowd',
  'resend',
  /** A service is killed in the middle of its work, and restarts. */
  'crash',
  'redelivery',
  'broker-outage',
  'database-outage',
  /** A partner says no for good, so something has to be given back. */
  'refusal',
])

/** What it also says about a latent one. */
export const causeSchema = z.object({
  /** The cause, as a key of `CAUSES` in python/defence/causes.py and in a few words. */
  kind: z.string(),
  name: z.string(),
  /** What should expose it, the likeliest first. */
  triggers: z.array(triggerSchema),
  /** The id of the built-in lesson that teaches it. */
  lesson: z.string(),
  /** Says what is wrong, and what comes of it. `code` stands between backticks. */
  explanation: z.string(),
})

/** The learner's files in a form that prints `<reached BLOCK>` as they run. */
export const markedSchema = z.record(z.string(), z.string())

/** No service runs these. */
const TESTS = /(^|\/)(tests?\/|test_[^/]*$|conftest\.py$)/

/** Asks one of the functions of python/defence/defend.py about the learner's files. */
export type AskMutator = (question: 'slips' | 'twins' | 'latent' | 'release', task: object) => Promise<unknown>

/** `program`: the files of python/defence, with those that it imports. */
export function openMutator(engine: Pick<SpareEngine, 'exec'>, program: Files, files: Files): AskMutator {
  const learner = Object.fromEntries(Object.entries(selectPython(files)).filter(([path]) => !TESTS.test(path)))
  return (question, task) => askProgram(engine, program, 'defend.py', { question, learner, ...task })
}
