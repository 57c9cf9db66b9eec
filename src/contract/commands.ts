import * as z from 'zod/mini'
import { busMessageSchema, busReplaySchema } from './bus.ts'
import { faultScopeSchema, faultSpecSchema } from './faults.ts'
import { fileEditsSchema } from './files.ts'
import { socketActSchema } from './sockets.ts'

/**
 * The commands that a run accepts. Each is applied between two steps and logged with its virtual time and step, so an
 * interactive session replays exactly (SPEC L1).
 */
export const httpRequestSchema = z.object({
  /** Chosen by the sender. The events of the exchange carry it. */
  id: z.string(),
  method: z.string(),
  /** http://service:port/path, as a service of the lab would write it. */
  url: z.string(),
  headers: z.array(z.tuple([z.string(), z.string()])),
  body: z.string(),
  /** How long the caller waits, in ms of virtual time; 30,000 by default. */
  timeout: z.optional(z.number()),
  /** The name of the calling host on the network; `client` by default. */
  from: z.optional(z.string()),
})
export type HttpRequest = z.infer<typeof httpRequestSchema>

/** Whether a server could parse the text as a method, such as GET or VERSION-CONTROL. */
export const isMethod = (text: string): boolean => /^[A-Z][\w-]*$/i.test(text)

export const worldCommandSchema = z.discriminatedUnion('type', [
  z.object({ type: z.literal('http'), request: httpRequestSchema }),
  z.object({ type: z.literal('arm'), id: z.string(), spec: faultSpecSchema, scope: faultScopeSchema }),
  z.object({ type: z.literal('clear'), id: z.string() }),
  /**
   * SIGKILL. With `unsent`, the process dies during its next step: after its files are written, before its messages are
   * sent. With `keep`, its container stays, for a `restart` with `keep`.
   */
  z.object({
    type: z.literal('crash'),
    process: z.string(),
    unsent: z.optional(z.boolean()),
    keep: z.optional(z.boolean()),
  }),
  /** SIGTERM: the lifespan's shutdown runs, then the process exits. */
  z.object({ type: z.literal('stop'), process: z.string() }),
  /** Starts a process that is not running. `files` first replaces files of its workspace (an edit). */
  z.object({
    type: z.literal('restart'),
    process: z.string(),
    /** Milliseconds of virtual time before the start. */
    delay: z.optional(z.number()),
    files: z.optional(fileEditsSchema),
    /** As `docker start`: the container keeps its files, and one that is running is left alone. */
    keep: z.optional(z.boolean()),
  }),
  /**
   * A line of Python for the console of a running program (SPEC P9). The sender chooses `id`; the answer carries it.
   */
  z.object({ type: z.literal('eval'), process: z.string(), id: z.string(), code: z.string() }),
  /** [DB6] Replaces the breakpoints, by the paths of the workspace. From then on, `breakpoint()` is one, too. */
  z.object({ type: z.literal('breakpoints'), places: z.array(z.object({ file: z.string(), line: z.int() })) }),
  /** Publishes a message to a broker. */
  z.object({ type: z.literal('publish'), process: z.string(), message: busMessageSchema }),
  /** Makes a broker's group or durable consumer read again from an offset. */
  z.object({ type: z.literal('replay'), process: z.string(), from: busReplaySchema }),
  /**
   * Sends a query to a database, in the learner's own session there (database-queries.ts). The sender chooses `id`; the answer
   * carries it. Without `database`, it goes to the one that the server's variables name.
   */
  z.object({
    type: z.literal('query'),
    process: z.string(),
    id: z.string(),
    sql: z.string(),
    database: z.optional(z.string()),
  }),
  /** Gives up the query for whose answer that session waits. */
  z.object({ type: z.literal('cancel'), process: z.string(), database: z.optional(z.string()) }),
  /**
   * Delays packets that are in flight to one end of a connection (0: the caller) by `ns`. Explore's schedules use it.
   */
  z.object({
    type: z.literal('delay'),
    conn: z.int(),
    to: z.union([z.literal(0), z.literal(1)]),
    ns: z.number().check(z.minimum(0)),
  }),
  /**
   * What a real program does on a connection into the lab. The sender chooses the number `socket` and uses it once per
   * run. On a host, the host's own ports use odd numbers.
   */
  z.object({ type: z.literal('socket'), socket: z.int(), act: socketActSchema }),
  /**
   * Runs kubectl with these arguments, after `files` have replaced files of the workspace. The sender chooses `id`; the
   * `kubectl` events carry it.
   */
  z.object({
    type: z.literal('kubectl'),
    id: z.string(),
    args: z.array(z.string()),
    files: z.optional(fileEditsSchema),
  }),
])
export type WorldCommand = z.infer<typeof worldCommandSchema>

/** A command of a recorded run. It is applied once the kernel has run `step` steps and its clock is at `t` ns. */
export const timedCommandSchema = z.object({ t: z.number(), step: z.number(), command: worldCommandSchema })
export type TimedCommand = z.infer<typeof timedCommandSchema>

export type { Pace } from './pace.ts'
