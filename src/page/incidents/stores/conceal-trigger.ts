import type { TimedCommand, WorldCommand } from '../../../contract/commands.ts'
import type { Aside, EventOf, LabEvent } from '../../../contract/events.ts'

/** The header with which the lab signs a response that a fault has made. */
const SIGNATURE = 'x-faultline-fault'

const originals = new WeakMap<LabEvent, LabEvent>()

/** Returns the events as the lab has logged them. A replay needs their commands, and their hash. */
export const revealTrigger = (events: readonly LabEvent[]): LabEvent[] =>
  events.map((event) => originals.get(event) ?? event)

/**
 * [IP10] Returns a function that takes the lab's own marks of a trigger out of an event, and leaves what the services
 * have met. `shift`: the commands of the replay. A fault that the learner injects is not among them, and so is shown.
 */
export function createConcealer(shift: readonly TimedCommand[]): (event: LabEvent) => LabEvent {
  const injections = new Set(shift.flatMap((one) => nameInjection(one) ?? []))
  const faults = shift.flatMap(({ command }) => (command.type === 'arm' ? command.id : []))
  const end = shift.at(-1)?.t ?? 0
  const isNamedIn = (text = ''): boolean => faults.some((id) => text.includes(`"${id}"`))

  function concealEvent(event: LabEvent): LabEvent {
    switch (event.kind) {
      case 'command':
        return injections.has(nameInjection(event) ?? '') ? toBlank(event) : event
      case 'fault.arm':
      case 'fault.clear':
      case 'fault.hit':
        return faults.includes(event.id) ? toBlank(event) : event
      case 'net.refused':
        return isNamedIn(event.detail) ? { ...event, detail: 'connection refused' } : event
      case 'net.reset':
        return isNamedIn(event.detail) ? { ...event, detail: 'connection reset' } : event
      // A broker does not say which fault it means, but the learner's own come after the shift.
      case 'bus.requeue':
      case 'bus.drop':
      case 'bus.group':
        return event.t <= end && /\ba fault\b/.test(event.reason) ? { ...event, reason: 'no known reason' } : event
      default: {
        if (!('fault' in event) || !faults.includes(event.fault ?? '')) return event
        const { fault: _fault, ...rest } = event
        return rest.kind === 'http.response' ? toUnsigned(rest) : rest
      }
    }
  }

  function concealAside(event: LabEvent): LabEvent {
    const { aside } = event
    if (!aside?.trips?.some(({ lost }) => isNamedIn(lost))) return event
    const trips: Aside['trips'] = aside.trips.map((trip) =>
      isNamedIn(trip.lost) ? { ...trip, lost: 'the connection failed' } : trip,
    )
    return { ...event, aside: { ...aside, trips } }
  }

  return (event) => {
    const concealed = concealAside(concealEvent(event))
    if (concealed !== event) originals.set(concealed, event)
    return concealed
  }
}

/** Null for what customers and promises do. */
function nameInjection({ t, command }: { t: number; command: WorldCommand }): string | null {
  switch (command.type) {
    case 'arm':
    case 'clear':
      return `fault ${command.id}`
    case 'crash':
    case 'stop':
    case 'restart':
      return `${command.type} ${command.process} ${t}`
    default:
      return null
  }
}

/** An event is found by its place in the log, so none can be left out. Its aside also tells of other things. */
const toBlank = ({ seq, t, aside }: LabEvent): LabEvent => ({
  seq,
  t,
  process: '',
  kind: 'note',
  text: '',
  ...(aside && { aside }),
})

/** A fault either imitates a service's JSON, or explains itself in plain text. */
function toUnsigned(response: EventOf<'http.response'>): LabEvent {
  const isExplanation = response.headers.some(([name, value]) => name === 'content-type' && value === 'text/plain')
  return isExplanation
    ? { ...response, headers: [], body: { text: '', size: 0 } }
    : { ...response, headers: response.headers.filter(([name]) => name !== SIGNATURE) }
}
