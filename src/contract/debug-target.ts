import * as z from 'zod/mini'

/** The last time, up to `t`, that a process ('' for any) reached a line. `file` is a path of the workspace. */
const lineVisitSchema = z.object({ process: z.string(), file: z.string(), line: z.int(), t: z.number() })
export type LineVisit = z.infer<typeof lineVisitSchema>

/** [DB10] Where the debugger opens: at an event of a log, or at a line that ran around that event. */
export const debugTargetSchema = z.object({ seq: z.int(), at: z.optional(lineVisitSchema) })
export type DebugTarget = z.infer<typeof debugTargetSchema>
