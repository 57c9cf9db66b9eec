import * as z from 'zod/mini'
import { timedCommandSchema, type WorldCommand } from '../../contract/commands.ts'
import type { Injected } from '../../contract/swarm.ts'
import type { Ns } from '../../lib/time.ts'

/**
 * A run that can be replayed: the seed of its world, its commands and its length. The file for `faultline run
 * --schedule`.
 */
export const scheduleSchema = z.object({
  format: z.literal('faultline-schedule/1'),
  seed: z.int(),
  /** Wall-clock ms of virtual time 0; by default the same as for every run. */
  epoch: z.optional(z.number()),
  /** As in a RunRequest. */
  machinesDiffer: z.optional(z.boolean()),
  /** Virtual ns at which the run ends. */
  until: z.number(),
  /** If it was stopped by hand: the events that it had logged, without its end. */
  stoppedAfter: z.optional(z.int()),
  commands: z.array(timedCommandSchema),
})
export type Schedule = z.infer<typeof scheduleSchema>

export type { Injected }

/** The commands for a schedule's faults, in order of time. Faults that are still armed at `end` are cleared then. */
export function toScheduleCommands(injected: Injected[], end: Ns): { at: Ns; command: WorldCommand }[] {
  const commands = injected.flatMap((injected): { at: Ns; command: WorldCommand }[] => {
    if (injected.kind === 'crash') {
      const back: WorldCommand = { type: 'restart', process: injected.process }
      return [
        { at: injected.at, command: { type: 'crash', process: injected.process } },
        ...(injected.restartAfter > 0 ? [{ at: injected.at + injected.restartAfter, command: back }] : []),
      ]
    }
    const { duration } = injected.command.scope
    const clear: WorldCommand = { type: 'clear', id: injected.id }
    return [
      { at: injected.at, command: injected.command },
      ...(duration === undefined ? [{ at: end, command: clear }] : []),
    ]
  })
  return commands.sort((a, b) => a.at - b.at)
}

export const listKinds = (faults: Injected[]): string[] =>
  faults.map((fault) => (fault.kind === 'crash' ? 'crash' : fault.command.spec.type))

/** Describes an injection: "at 1.25 s latency 800 ms from orders to payments for 2.1 s". */
export function describeInjection(injected: Injected): string {
  const at = `at ${seconds(injected.at)}`
  if (injected.kind === 'crash' && injected.restartAfter === 0) return `${at} crash the pods of ${injected.process}`
  if (injected.kind === 'crash')
    return `${at} crash ${injected.process}, restarted ${seconds(injected.restartAfter)} later`
  const { type, ...parameters } = injected.command.spec
  const { from, to, toxicity, duration } = injected.command.scope
  const values = Object.entries(parameters)
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => `${name}=${value}`)
  const where = `${from === undefined ? '' : ` from ${from}`}${to === undefined ? '' : ` to ${to}`}`
  const share = toxicity === undefined || toxicity === 1 ? '' : ` on ${Math.round(toxicity * 100)} % of connections`
  return `${at} ${[type, ...values].join(' ')}${where}${share}${duration === undefined ? '' : ` for ${seconds(duration * 1e6)}`}`
}

const seconds = (ns: Ns): string => `${Number((ns / 1e9).toFixed(3))} s`
