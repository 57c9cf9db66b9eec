import * as z from 'zod/mini'
import { between, ms, oneOf, whole } from './fault-parameters.ts'
import { SWITCH_PLACE } from './thread-switches.ts'

/**
 * When a process fault strikes (SPEC F17): at once, after `after` milliseconds, or at the `nth` event `at` of the
 * process from now on. `step` is the process's own next turn, so `nth` = 1, 2, 3, ... tries each of its scheduling
 * points. `file` means that it wrote, moved or removed a file of a volume.
 */
const trigger = {
  after: z.optional(ms),
  at: z.optional(
    oneOf([
      'step',
      'file',
      'process.ready',
      'process.healthy',
      'net.connect',
      'net.established',
      'net.close',
      'http.request',
      'http.response',
      'http.failed',
      'dns',
      'stdout',
      'stderr',
    ]),
  ),
  /**
   * For an event between two processes: whether this process is the one that was called (`to`, the default) or the
   * caller.
   */
  side: z.optional(oneOf(['to', 'from'])),
  nth: z.optional(whole(1, 1e9, 'events')),
}

/** `nth` and `side` select an event, so they have no meaning without `at`. */
const saysWhich = z.refine<{ at?: unknown; nth?: unknown; side?: unknown }>(
  (spec) => spec.at !== undefined || (spec.nth === undefined && spec.side === undefined),
  { message: 'is missing: nth and side need an event to refer to', path: ['at'] },
)

const scheduleRule = 'must be 0 for a switch at every point, or the number of a random schedule'
const placeRule = 'must be a list of lines, such as main.py:12'
const callRule = 'must be a list of calls, such as sqlite, file.write or MODULE.FUNCTION'
const lineRule = 'must be a line, such as main.py:12'
const STORAGE_ERRORS = ['SQLITE_IOERR', 'SQLITE_BUSY', 'SQLITE_FULL', 'EIO', 'EMFILE', 'ENOSPC']
const offset = between(-3.2e11, 3.2e11, 'a number of milliseconds')

/** Faults of a process itself, which the scope's `to` names (SPEC F17 to F25, F35, F36). */
export const processFaults = [
  /** SIGKILL. */
  z.object({ type: z.literal('crash'), ...trigger }).check(saysWhich),
  /** SIGKILL, and a fresh start `delay` later. */
  z.object({ type: z.literal('restart'), delay: z.optional(ms), ...trigger }).check(saysWhich),
  /** SIGSTOP until the fault is cleared: the process does nothing, and its sockets stay as they are. */
  z.object({ type: z.literal('hang'), ...trigger }).check(saysWhich),
  /** Each step of the process takes `delay` longer, and its processor time is multiplied by `factor`. */
  z
    .object({
      type: z.literal('slow'),
      delay: z.optional(ms),
      factor: z.optional(between(1, 1e6, 'a factor')),
      ...trigger,
    })
    .check(
      saysWhich,
      z.refine((spec) => spec.delay !== undefined || spec.factor !== undefined, {
        message: 'is missing: give the delay of each step, or the factor by which the processor is slower',
        path: ['delay'],
      }),
    ),
  /** The wall clock is off by `offset`; all clocks run `rate` times as fast. */
  z
    .object({ type: z.literal('clock_skew'), offset: z.optional(offset), rate: z.optional(between(0.1, 10, 'a rate')) })
    .check(
      z.refine((spec) => spec.offset !== undefined || spec.rate !== undefined, {
        message: 'is missing: give the offset of the wall clock, or the rate at which the clocks run',
        path: ['offset'],
      }),
    ),
  /** The wall clock is set forward (or back) once. */
  z.object({ type: z.literal('clock_jump'), offset }),
  /** The process gets no more than `limit` MiB of memory. */
  z.object({ type: z.literal('memory_limit'), limit: between(0, 4096, 'a number of MiB') }),
  /** The process can write `free` KiB more to its disk; 0 by default. */
  z.object({ type: z.literal('disk_full'), free: z.optional(between(0, 1e9, 'a number of KiB')) }),
  /** The process takes `startupDelay` longer to start. */
  z.object({ type: z.literal('cold_start'), startupDelay: ms }),
  /** Threads are switched out for `pause` wherever CPython could: everywhere, or where `schedule` draws, within `at`. */
  z.object({
    type: z.literal('thread_switches'),
    schedule: z.optional(z.int(scheduleRule).check(z.minimum(0, scheduleRule))),
    pause: z.optional(ms),
    at: z.optional(z.array(z.string(placeRule).check(z.regex(SWITCH_PLACE, placeRule)), placeRule)),
  }),
  /** Fallible calls raise an error. With `times` 0, they are only logged. */
  z
    .object({
      type: z.literal('call_error'),
      calls: z.optional(z.array(z.string(callRule).check(z.regex(/^(sqlite|file|\w+(\.\w+)+)$/, callRule)), callRule)),
      line: z.optional(z.string(lineRule).check(z.regex(/^.+:\d+$/, lineRule))),
      statement: z.optional(z.string()),
      error: z.optional(z.string()),
      times: z.optional(whole(0, 1e9, 'calls')),
    })
    .check(
      z.refine(
        ({ calls = [], error }) =>
          error === undefined || STORAGE_ERRORS.includes(error) || calls.some((call) => !/^(sqlite|file)\b/.test(call)),
        { message: `must be one of ${STORAGE_ERRORS.join(', ')}, unless \`calls\` names a function`, path: ['error'] },
      ),
    ),
] as const
export type ProcessFault = z.infer<(typeof processFaults)[number]>
export type CallErrorSpec = Extract<ProcessFault, { type: 'call_error' }>

/** [F36] A call that `call_error` has met. `file` is '' if the project's code was not on the stack. */
export const fallibleCallSchema = z.strictObject({
  call: z.string(),
  file: z.string(),
  line: z.number(),
  /** The first words of an SQL statement that writes. */
  statement: z.string(),
  /** What it raised, or '', and what it can raise. */
  error: z.string(),
  errors: z.array(z.string()),
})
export type FallibleCall = z.infer<typeof fallibleCallSchema>
