import { labEventSchema, type LabEvent } from '../../contract/events.ts'
import { CheckMistake, type RequestOf } from './judge-protocol.ts'
import { resolveProcesses } from './service-control.ts'
import type { LabWorld } from './advance-time.ts'

const KINDS: string[] = labEventSchema.def.options.map((option) => option.def.shape.kind.def.values[0]!)

/**
 * Returns the events for which a check asks. A service's name includes all its replicas, as everywhere in the fixture.
 * A misspelt kind would match nothing, and a check that expects no events would pass for no reason, so it is an error.
 */
export function queryEvents(world: LabWorld, wanted: RequestOf<'events'>): LabEvent[] {
  const { kind, since } = wanted
  if (kind !== undefined && !KINDS.includes(kind))
    throw new CheckMistake(`there are no events of kind '${kind}'; the kinds are ${KINDS.join(', ')}`)
  if (wanted.process !== undefined && wanted.process !== '') resolveProcesses(world, wanted.process)
  const is = (name: string | undefined, asked: string | undefined): boolean =>
    asked === undefined || name === asked || (name !== undefined && world.process(name)?.service === asked)
  return world.log.events.filter((event) => {
    const { from, to } = event as { from?: string; to?: string }
    return (
      event.t >= since &&
      (kind === undefined || event.kind === kind) &&
      is(event.process, wanted.process) &&
      is(from, wanted.from) &&
      is(to, wanted.to)
    )
  })
}
