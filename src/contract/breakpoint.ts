import * as z from 'zod/mini'
import type { LabEvent } from './events.ts'

/**
 * An event at which a run pauses: it has this kind, and each of these fields has one of the values or at least the
 * number.
 */
export const stopSchema = z.object({
  kind: z.string(),
  is: z.record(z.string(), z.array(z.union([z.string(), z.number()]))),
  least: z.record(z.string(), z.number()),
})
export type Stop = z.infer<typeof stopSchema>

export function matchesBreakpoint(event: LabEvent, { kind, is, least }: Stop): boolean {
  const valueOf = (field: string): unknown => (event as Record<string, unknown>)[field]
  return (
    event.kind === kind &&
    Object.entries(is).every(([field, values]) => values.includes(valueOf(field) as string)) &&
    Object.entries(least).every(([field, number]) => Number(valueOf(field)) >= number)
  )
}

/** Whether an event only concerns a connection, which says little by itself. */
export const isConnectionEvent = ({ kind }: Pick<LabEvent, 'kind'>): boolean =>
  kind.startsWith('net.') || kind === 'dns'
