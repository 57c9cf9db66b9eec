import type { SittingRecord, SittingResult } from '../../../contract/sitting.ts'
import type { Observations } from '../../../course/sitting/observations.ts'
import { eventAt, pointOfNoReturn } from '../../../course/sitting/point-of-no-return.ts'
import { scoreSitting } from '../../../course/sitting/score.ts'
import { computeSittingEnd } from '../../../course/sitting/ending.ts'
import { shareLine } from '../../../course/sitting/share-line.ts'
import { describeEvent } from '../../../views/reducers/describe.ts'
import type { Session } from './session.ts'
import type { SittingPorts } from './ports.ts'

interface Hooks {
  /** The id of the edition under which it is marked. */
  edition: string | undefined
  onResult(result: SittingResult, record: SittingRecord): Promise<void>
  isClosed(): boolean
}

const UPDATED =
  'The site has been updated since you handed in, so this result may differ from the one that you saw before. ' +
  'The file that you save is unchanged.'

/**
 * Works out the result of a sitting whose lab has stopped. For a single incident, it then looks for the point of no
 * return.
 */
export async function concludeSitting(
  session: Session,
  observations: Observations,
  { edition, onResult, isClosed }: Hooks,
  ports: SittingPorts,
): Promise<void> {
  const { store } = session
  const {
    plan,
    record: { handedIn, report, day, lesson },
  } = store.getState()
  const { events, lab } = session.run.store.getState()
  const count = events.findLastIndex(({ t, kind }) => t <= computeSittingEnd(handedIn!) && kind !== 'run.end') + 1
  const hash = await (await ports.links()).hashLog(events, count)
  if (isClosed()) return
  const { hash: first, versions } = store.getState().record
  const site = ports.versions
  // The hash and the version of Faultline belong together. Once there is a hash, the record never changes.
  if (first === '')
    session.keep({ hash, ...(versions && site ? { versions: { ...versions, faultline: site.faultline } } : {}) })
  const hasOtherRules = versions !== undefined && versions.edition !== edition
  if (day === undefined && (hasOtherRules || (first !== '' && first !== hash))) store.setState({ notice: UPDATED })
  const result = scoreSitting(plan, observations, { handedIn: handedIn!, report })
  const isRepairKnown = plan.rules.solutions && plan.tasks.length === 1 && plan.tasks[0]!.solution.length > 0
  const failure = isRepairKnown ? observations.seen.find(({ ok }) => !ok) : undefined
  store.setState({
    result,
    line:
      day === undefined ? '' : shareLine(day, plan, observations.seen, { handedIn: handedIn!, passed: result.passed }),
    pointOfNoReturn: failure ? 'searching' : null,
  })
  await onResult(result, store.getState().record)
  if (!failure) return
  const stage = { runtime: ports.runtime, lab: lab!, world: await ports.loadWorld(lesson), newId: ports.newId }
  // The search fails if another lab takes the sandbox. The result does not depend on it.
  const t = await pointOfNoReturn(plan, failure.t, stage, isClosed).catch(() => 'failed' as const)
  if (t === 'failed') return store.setState({ pointOfNoReturn: t })
  const event = t === null ? undefined : eventAt(events, t, plan)
  store.setState({
    pointOfNoReturn: event ? { seq: event.seq, t: event.t, words: `${event.process} ${describeEvent(event)}` } : 'none',
  })
}
