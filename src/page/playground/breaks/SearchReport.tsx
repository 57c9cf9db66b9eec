import { useStore } from 'zustand/react'
import { selectServiceFiles } from '../../../contract/folder.ts'
import { GENERAL_RULES } from '../../../contract/general-rules.ts'
import type { SwarmPlan } from '../../../contract/swarm.ts'
import { countText } from '../../../views/reducers/units.ts'
import { isEditedSince, type BreaksState, type BreaksStore } from './stores/state.ts'
import { useLessonStores, useWorkspace } from '../../lab/index.ts'
import { Button, Mark } from '../../design/index.ts'
import { TextWithLinks } from '../../panels/parts/TextWithLinks.tsx'
import { Endpoints } from './Endpoints.tsx'
import { FoundItem } from './FoundItem.tsx'
import { withManualLinks } from '../../design/manual-links.tsx'
import { meaningOf, verdictOf } from './verdict.ts'
import styles from './Breaks.module.css'

const PHASES: Record<BreaksState['phase'], string> = {
  checking: 'Running your checks',
  starting: 'Starting your services',
  searching: 'Searching',
  shrinking: 'Reducing a failing run to the fewest steps',
}
const SOURCES: Record<SwarmPlan['sources'][number], string> = {
  file: 'swarm.yaml',
  sent: 'the requests that you have sent',
  checks: 'your checks',
  openapi: 'the services’ OpenAPI descriptions',
  source: 'the routes in the services’ code',
  root: 'the services’ root addresses',
}
const LIST = new Intl.ListFormat('en-GB')

/** The progress of a search, what it has found, and what it has tried. */
export function SearchReport({ breaks }: { breaks: BreaksStore }) {
  const state = useStore(breaks)
  const { status, phase, failure, plan, searched, runs, budget, faults, found } = state
  const shown = useWorkspace((workspace) => workspace.files)
  const files = useLessonStores().labFiles?.() ?? selectServiceFiles(shown)
  const isOver = status === 'done' || status === 'stopped'
  const isStale = searched !== null && isEditedSince(searched, files)
  const isFixed = found.length > 0 && found.every((one) => one.retried === 'gone' && !isEditedSince(one.run, files))
  const counts = `${countText(runs, 'run')}, ${countText(faults.length, 'fault')}`
  return (
    <>
      <p role="status" className={status === 'idle' ? 'visually-hidden' : styles.verdict}>
        {(isOver || found.length > 0) && <Mark meaning={isFixed ? 'healthy' : meaningOf(state)} size={10} />}
        {isFixed ? 'None of these failures occurs any more. Search again to look for others.' : verdictOf(state)}
      </p>
      {status === 'searching' && (
        <div className={styles.progress}>
          <progress aria-label="Search" {...(runs === 0 ? {} : { value: runs, max: budget })} />
          <span className={styles.soft}>
            {PHASES[phase]}
            {runs > 0 ? `: ${counts}` : '…'}
          </span>
        </div>
      )}
      {failure !== null && (
        <p role="alert">
          <b>{failure.title}.</b> <TextWithLinks origin="editor" text={`${failure.detail} ${failure.help}`} />
        </p>
      )}
      {plan !== null && <Endpoints reach={plan.reach} />}
      {plan !== null && plan.failedChecks.length > 0 && (
        <p>
          Even without random faults, {plan.failedChecks.length === 1 ? 'a check fails' : 'checks fail'}:{' '}
          {LIST.format(plan.failedChecks.map((title) => `“${title}”`))}. Press Check to see why.
        </p>
      )}
      {found.length > 0 && (
        <div role="list" aria-label="Failures" className={styles.list}>
          {found.map((one) => (
            <FoundItem key={one.finding.cause} found={one} isStale={isEditedSince(one.run, files)} breaks={breaks} />
          ))}
        </div>
      )}
      {isOver && plan !== null && (
        <>
          <Tried state={state} plan={plan} counts={counts} />
          {isStale ? (
            <p className={styles.soft}>You have edited your files since this search.</p>
          ) : (
            (runs > 0 || status === 'stopped') && (
              <Button size="sm" onPress={() => void state.searchLonger()}>
                Search longer
              </Button>
            )
          )}
        </>
      )}
    </>
  )
}

function Tried({
  state: { faults, found, runs },
  plan,
  counts,
}: {
  state: BreaksState
  plan: SwarmPlan
  counts: string
}) {
  const { scenario, sources, notes } = plan
  if (runs === 0) return null
  const requests = new Set(
    scenario.requests.map(({ request, of }) =>
      of ? scenario.workload!.steps[of.step]!.endpoint : `${request.method} ${request.url}`,
    ),
  )
  const kinds = [...Map.groupBy(faults, (type) => type)].sort(([, a], [, b]) => b.length - a.length)
  return (
    <details className={styles.tried} open={found.length === 0}>
      <summary>What was tried: {counts}</summary>
      <p>
        {requests.size === 0
          ? 'The search found no request to send. Send one yourself, then search again.'
          : `Requests, from ${LIST.format(sources.map((source) => SOURCES[source]))}: ${[...requests].join(', ')}.`}
      </p>
      {notes.map((note) => (
        <p key={note}>{withManualLinks(note)}</p>
      ))}
      <p>Faults: {kinds.map(([type, all]) => `${type} (${all.length})`).join(', ')}.</p>
      {scenario.general ? (
        <p>Rules: {[...GENERAL_RULES.values()].join('. ')}.</p>
      ) : (
        <p>
          A run fails if a service exits or does not recover, or if a request gets{' '}
          {scenario.unhandled ? 'status 500 or ' : ''}no response.{' '}
          {scenario.invariants.length === 0
            ? 'Wrong or lost data goes unnoticed unless a check or an invariant in swarm.yaml looks for it.'
            : `A run also fails if it violates an invariant in swarm.yaml.`}
        </p>
      )}
    </details>
  )
}
