import type { LabEvent } from '../../contract/events.ts'
import type { Clue } from '../../contract/incident.ts'
import { pathOf } from '../grade/history.ts'
import { isOutcome, type Outcome } from '../grade/request-sender.ts'
import { mentions, type Victim } from './harm.ts'
import { isAbout, type Listing } from './visits.ts'

/** A story needs no more of each kind. */
const MOST = { calls: 4, lines: 2, characters: 200 }

/** [IN3] Follows a hurt customer through the traces, logs and data of a shift. */
export function findClues(log: readonly LabEvent[], victim: Victim, listings: readonly Listing[]): Clue[] {
  // The ID in a read is that of something older, whose story has nothing to do with the harm.
  const followed = victim.isWrite || victim.harm.kind === 'surplus' ? victim : { ...victim, id: '' }
  const all = [
    ...fromResponse(victim),
    ...fromCalls(log, followed),
    ...fromLogs(log, followed),
    ...fromData(listings, victim),
  ]
  return all.sort((a, b) => a.seq - b.seq)
}

const toClue = (where: Clue['where'], { t, seq }: LabEvent, text: string): Clue => ({ where, t, seq, text })
const describe = (outcome: LabEvent | undefined): string =>
  outcome?.kind === 'http.response' ? `got ${outcome.status}` : 'got no response'

function fromResponse({ harm, outcome, request, seconds, id }: Victim): Clue[] {
  if ('list' in harm || harm.kind === 'named' || !outcome) return []
  if (harm.kind === 'surplus')
    return [toClue('data', outcome, `\`${request}\` listed \`${id}\`, which no customer had been given.`)]
  return [toClue('traces', outcome, `The customer's \`${request}\` ${describe(outcome)} after ${seconds} s.`)]
}

/** Calls and messages that carry the customer's ID. Exported spans carry it too, but only repeat the story. */
function fromCalls(log: readonly LabEvent[], { id, noun }: Victim): Clue[] {
  const outcomes = new Map<number, Outcome>()
  for (const event of log) if (isOutcome(event) && 'exchange' in event) outcomes.set(event.exchange, event)
  const clues = log.flatMap((event) => {
    if (event.kind === 'bus.produce' && mentions(`${event.key} ${event.body.text}`, id))
      return toClue('traces', event, `A message about the ${noun} was published on \`${event.channel}\`.`)
    if (event.kind !== 'http.request' || event.request !== undefined || event.aside?.spans) return []
    if (!mentions(`${event.path} ${event.body.text}`, id)) return []
    const call = `${event.from} sent \`${event.method} ${pathOf(event.path)}\` for the ${noun} to ${event.to}`
    return toClue('traces', event, `${call}, and ${describe(outcomes.get(event.exchange))}.`)
  })
  return clues.length > MOST.calls ? [...clues.slice(0, MOST.calls - 1), clues.at(-1)!] : clues
}

function fromLogs(log: readonly LabEvent[], { id, seq: came, outcome }: Victim): Clue[] {
  const isTelling = (line: string, { seq }: LabEvent): boolean =>
    mentions(line, id) || (seq > came && seq < (outcome?.seq ?? 0) && /^[\w.]+(Error|Exception|Timeout)\b/.test(line))
  const clues = log.flatMap((event) => {
    if (event.kind !== 'stdout' && event.kind !== 'stderr') return []
    const line = event.text.split('\n').find((one) => isTelling(one, event))
    const quote = line?.slice(0, MOST.characters).replaceAll('`', "'")
    return quote === undefined ? [] : toClue('logs', event, `${event.process} logged \`${quote}\``)
  })
  return clues.slice(0, MOST.lines)
}

function fromData(listings: readonly Listing[], victim: Victim): Clue[] {
  const { harm, noun } = victim
  if (!('list' in harm)) return []
  const read = listings.filter(({ name }) => name === harm.list)
  const { response } = read.find(({ items }) => items.some((item) => isAbout(item, victim))) ?? read.at(-1)!
  const found =
    harm.kind === 'wrong'
      ? `the ${noun} had the ${harm.field} "${harm.value}"`
      : `there were ${harm.kind === 'repeated' ? harm.count : 'no'} ${harm.list} for the ${noun}`
  return [toClue('data', response, `In the end, ${found}.`)]
}
