import { isHopeless } from '../../../contract/reach.ts'
import { countText } from '../../../views/reducers/units.ts'
import { isNoBug, type BreaksState } from './stores/state.ts'
import type { Meaning } from '../../design/index.ts'

type Search = Pick<BreaksState, 'status' | 'found' | 'runs' | 'plan'>

const countBugs = ({ found }: Search): number => found.filter(({ finding }) => !isNoBug(finding)).length

const failsWithoutFaults = ({ found, plan }: Search): boolean =>
  isHopeless(plan?.reach ?? []) || found[0]?.finding.drawn.length === 0

export function meaningOf(search: Search): Meaning {
  const { found, runs, plan } = search
  if (countBugs(search) > 0 || failsWithoutFaults(search)) return 'failed'
  return found.length > 0 || runs === 0 || plan?.failedChecks.length ? 'degraded' : 'healthy'
}

/** [PG26] Changes only when there is news, because screen readers announce it. */
export function verdictOf(search: Search): string {
  const { status, found, runs } = search
  const bugs = countBugs(search)
  const advice = `${countText(found.length - bugs, 'response')} with status 500 could be handled better`
  if (status === 'idle') return ''
  if (failsWithoutFaults(search)) return 'Your project fails even when no fault is injected.'
  if (bugs > 0) return `Found ${countText(bugs, 'way')} to break it${bugs < found.length ? `, and ${advice}` : ''}.`
  if (found.length > 0) return `${status === 'searching' ? 'No bug so far' : 'Found no bug'}, but ${advice}.`
  if (status === 'searching') return 'No failure so far.'
  return runs === 0 ? 'Stopped before the first run.' : `Nothing broke in ${countText(runs, 'run')}.`
}
