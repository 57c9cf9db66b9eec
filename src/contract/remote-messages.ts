import * as z from 'zod/mini'
import { engineMessageSchema, hostMessageSchema, type EngineMessage, type HostMessage } from './runtime.ts'
import { runRequestSchema } from './run.ts'

/**
 * The messages of the sandbox port over a connection to another program (a Node host, a WebContainer). Two more
 * messages join a run that is already in progress there.
 */
export const attachSchema = z.object({ type: z.literal('attach'), runId: z.string() })
/** `runId` is the one from the question; `request` belongs to the run that was joined. null: nothing is running. */
const attachedSchema = z.object({
  type: z.literal('attached'),
  runId: z.string(),
  request: z.nullable(runRequestSchema),
})

export const toHostSchema = z.union([attachSchema, hostMessageSchema])
export const fromHostSchema = z.union([attachedSchema, engineMessageSchema])
export type ToHost = HostMessage | z.infer<typeof attachSchema>
export type FromHost = EngineMessage | z.infer<typeof attachedSchema>
