import { isKillByFault } from '../../contract/events.ts'
import type { Happening, PointOfNoReturn } from '../../contract/point-of-no-return.ts'
import type { Cause } from '../../contract/grade.ts'
import { describeEvent } from './describe.ts'
import { countText, durationText, whoText } from './units.ts'

/** Describes a point of no return: what happened there, and what would have helped before. */
export function pointOfNoReturnText(found: PointOfNoReturn): string {
  if (found.outcome === 'passes') return 'The check passed when it was rerun, so there is no failure to trace.'
  const { moment, isLast, isWhole, runs } = found
  if (moment === null) {
    if (!isWhole)
      return `The check failed with every timing tried, in ${countText(runs, 'run')}. The search hit its limit before trying everything, but the cause is probably in the code, whatever the order of events.`
    return `No other timing makes the check pass: ${runs - 1 === 0 ? 'no two messages could have been swapped' : `all ${runs} runs failed`}. The cause is in the code, whatever the order of events.`
  }
  const last = isLast ? ' Nothing happened after that, so the failure was avoidable until the very end.' : ''
  const limit = isWhole ? '' : ' The search reached its limit, so the real point of no return may be later.'
  const isKill = found.crash !== undefined && isOfKill(moment)
  const then = found.crash !== undefined && !isKill && found.remedy === 'crash' ? ` In this run, ${found.crash}.` : ''
  return `At ${atText(moment)} ${isKill ? found.crash : happeningText(moment)}. ${remedyText(found, moment)}${then}${last}${limit}`
}

const isOfKill = ({ event, message }: Happening): boolean =>
  message === null && (event.kind === 'process.exit' ? event.cause === 'crash' : isKillByFault(event))

/** Adds the lines of the check's crash, unless the point of no return is about an earlier crash. */
export function withCrashLines(found: PointOfNoReturn, crash: Cause['crash']): PointOfNoReturn {
  const kill = [found.moment, found.other].find((one) => one && isOfKill(one))?.event
  // The hit of a fault comes just before the exit.
  return crash && kill && [0, 1].includes(crash.seq - kill.seq) ? { ...found, crash: crash.text } : found
}

/** Truncated instead of rounded, as the page's clock shows it. */
const atText = ({ t }: Happening): string => `${Math.floor(t / 1e6) / 1000} s`

function happeningText({ event, message }: Happening): string {
  if (message !== null) return `${whoText(message.to)} received ${message.line} from ${whoText(message.from)}`
  const words = describeEvent(event)
  if (event.kind.startsWith('bus.')) return `${event.process} noted: ${words}`
  return event.process === '' ? words : `${whoText(event.process)} ${words}`
}

function remedyText({ remedy, other }: PointOfNoReturn, { t }: Happening): string {
  switch (remedy) {
    case 'message':
      return other === null
        ? 'Delaying that message would have prevented the failure.'
        : `That message arrived too early: ${durationText(other.t - t)} later, after ${other.message ? `${other.message.line} from ${whoText(other.message.from)}` : describeEvent(other.event)}, it would have done no harm.`
    case 'requests':
      return 'Until then, sending requests one at a time would have prevented the failure.'
    case 'order':
      return 'Until then, delaying some messages would have prevented the failure.'
    case 'crash':
      return `Until then, a crash${other ? ` of ${other.event.process}` : ''} would have done no harm.`
    case 'chance':
      return 'Until then it was a matter of chance: with other random numbers the same faults did no harm.'
    default:
      return 'Until then, clearing the faults would have prevented the failure; no other timing helped.'
  }
}
