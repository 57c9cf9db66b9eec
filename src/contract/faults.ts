import * as z from 'zod/mini'
import { brokerFaults } from './faults-broker.ts'
import { httpFaults } from './faults-http.ts'
import { networkFaults } from './faults-link.ts'
import { between, ms, oneOf, share } from './fault-parameters.ts'
import { processFaults } from './faults-process.ts'

/**
 * Faults under their common names (Toxiproxy, Chaos Mesh, Istio, netem, AWS FIS). Times are milliseconds of virtual
 * time. docs/SPEC.md has a rule for each.
 */
export const faultSpecSchema = z.discriminatedUnion('type', [
  ...networkFaults,
  ...httpFaults,
  ...processFaults,
  ...brokerFaults,
])
export type FaultSpec = z.infer<typeof faultSpecSchema>
export type FaultType = FaultSpec['type']

/** Whether a fault of this type acts on what passes between processes, and not on a process itself. */
export const isTrafficFault = (type: unknown): boolean =>
  [...networkFaults, ...httpFaults, ...brokerFaults].some((fault) => fault.def.shape.type.def.values[0] === type)

export type SpecOf<T extends FaultType> = Extract<FaultSpec, { type: T }>

/**
 * Where a fault applies, and for how long. `from` and `to` are names of processes or services; absent means any. A
 * process fault affects the process that `to` names.
 */
export const faultScopeSchema = z
  .object({
    from: z.optional(z.string('must be the name of a service or process')),
    to: z.optional(z.string('must be the name of a service or process')),
    /**
     * Share of connections that the fault affects (of requests or look-ups, for faults that act on those); 1 by
     * default.
     */
    toxicity: z.optional(share),
    /** Milliseconds of virtual time after which the fault clears itself. If absent, it lasts until it is cleared. */
    duration: z.optional(ms),
    /**
     * Which of the processes named by `to` (or by `from`, without a `to`) are affected: one, all (the default), `value`
     * of them, or `value` percent.
     */
    mode: z.optional(oneOf(['one', 'all', 'fixed', 'percent'])),
    value: z.optional(between(0, 100000, 'a number')),
  })
  .check(
    z.refine((scope) => (scope.mode === 'fixed' || scope.mode === 'percent') === (scope.value !== undefined), {
      message: 'is required by the modes fixed (a number of processes) and percent, and only by them',
      path: ['value'],
    }),
    z.refine((scope) => scope.mode !== 'fixed' || Number.isInteger(scope.value ?? 0), {
      message: 'must be a whole number of processes',
      path: ['value'],
    }),
    z.refine((scope) => scope.mode !== 'percent' || (scope.value ?? 0) <= 100, {
      message: 'must be a percentage from 0 to 100',
      path: ['value'],
    }),
  )
export type FaultScope = z.infer<typeof faultScopeSchema>
