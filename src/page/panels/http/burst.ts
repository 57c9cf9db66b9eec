import type { Ns } from '../../../lib/time.ts'
import { statusText, type ExchangeLookup } from '../../../views/reducers/index.ts'
import type { Meaning } from '../../design/index.ts'
import { getOutcomeMeaning, getRequestOutcome, type SentRequest } from './history.ts'
import { outcomeWord } from './outcome-word.ts'

/** The requests of a burst that ended in the same way. */
interface Tally {
  text: string
  meaning: Meaning | null
  requests: SentRequest[]
}

export interface BurstSummary {
  /** The worst outcome is first, and the requests that are still waiting are last. */
  tallies: Tally[]
  /** The durations of those that have ended, shortest first. */
  durations: Ns[]
}

const WORST_FIRST: readonly (Meaning | null)[] = ['failed', 'degraded', 'healthy', null]

export function summariseBurst(burst: readonly SentRequest[], exchanges: ExchangeLookup): BurstSummary {
  const tallies = new Map<string, Tally>()
  const durations: Ns[] = []
  for (const sent of burst) {
    const outcome = getRequestOutcome(sent, exchanges)
    const text = outcome.kind === 'answered' ? statusText(outcome.status) : outcomeWord(outcome)
    if (!tallies.has(text)) tallies.set(text, { text, meaning: getOutcomeMeaning(outcome), requests: [] })
    tallies.get(text)!.requests.push(sent)
    if (outcome.kind !== 'waiting') durations.push(outcome.took)
  }
  return {
    tallies: [...tallies.values()].sort((a, b) => WORST_FIRST.indexOf(a.meaning) - WORST_FIRST.indexOf(b.meaning)),
    durations: durations.sort((a, b) => a - b),
  }
}
