import { Suspense } from 'react'
import { computeFileEdits } from '../../../../contract/files.ts'
import { UPDATED } from '../../../../lib/site-update.ts'
import { isDeployed, useLessonStores, useRun, useWorkspace, isLive } from '../../../lab/index.ts'
import { useServiceFailures } from '../../../editor/use-service-failures.ts'
import { showFailure } from './show-failure.ts'
import { useCommand } from '../../../workbench/commands/use-command.ts'
import { Button, InlineCode } from '../../../design/index.ts'
import { LazyPackageNotices } from '../../../playground/packages/LazyPackageNotices.tsx'
import { SelfTestLink } from '../../../device/self-test/SelfTestLink.tsx'
import { Notice } from '../../../workbench/Notice.tsx'
import { lazyPart } from '../../../design/lazy.tsx'
import styles from '../../../workbench/Notices.module.css'

const WentBack = lazyPart(async () => ({ default: (await import('./WentBack.tsx')).WentBack }))
const ClusterNotices = lazyPart(() => import('./ClusterNotices.tsx'))
const RunsElsewhere = lazyPart(() => import('./RunsElsewhere.tsx'))
const WorkspaceNotices = lazyPart(() => import('./WorkspaceNotices.tsx'))

/** Marks the element that contains the notices. */
export const NOTICES_ATTRIBUTE = 'data-notices'

/** Notices that the learner needs now, the most urgent first. Each offers an action. */
export function Notices() {
  const hasWorkspaceNotices = useHasWorkspaceNotices()
  const hasWentBack = useRun(({ left }) => left.length > 0)
  const runsElsewhere = useRun(({ fallback }) => fallback !== null)
  const { shared, kind } = useLessonStores()
  const hasCluster = useRun(({ began, status }) => began?.lab.cluster !== undefined && isLive({ status }))
  return (
    <div className={styles.notices} {...{ [NOTICES_ATTRIBUTE]: '' }}>
      {hasWorkspaceNotices && (
        <Suspense>
          <WorkspaceNotices />
        </Suspense>
      )}
      <LazyPackageNotices>
        <ComposeChanged />
      </LazyPackageNotices>
      {hasCluster && shared === null && !isDeployed(kind) && (
        <Suspense>
          <ClusterNotices />
        </Suspense>
      )}
      <ServiceFailures />
      <RunFailed />
      {runsElsewhere && (
        <Suspense>
          <RunsElsewhere />
        </Suspense>
      )}
      <RunEnded />
      {hasWentBack && (
        <Suspense>
          <WentBack />
        </Suspense>
      )}
    </div>
  )
}

/** Most visits need none of them. */
function useHasWorkspaceNotices(): boolean {
  const { folder } = useLessonStores()
  const hasProblems = useRun((run) => run.problems.length > 0)
  const isUnusual = useWorkspace(
    ({ hold, save, known, start }) =>
      (hold !== 'editing' && hold !== 'viewing') ||
      save.kind === 'memory' ||
      Object.keys(computeFileEdits(known, start)).length > 0,
  )
  return folder !== null || hasProblems || isUnusual
}

/**
 * Services that have exited or cannot be reached: an endless loop, no memory left, an early exit, the wrong port. Each
 * service is listed once.
 */
function ServiceFailures() {
  const failures = useServiceFailures()
  const stores = useLessonStores()
  const last = new Map(failures.map((failure) => [failure.process, failure]))
  return [...last.values()].map(({ process, seq, what, message, place }) => (
    <Notice
      key={process}
      meaning="failed"
      title={`${process} ${what}:`}
      actions={
        place && (
          <Button size="sm" onPress={() => showFailure(stores, seq, place)}>
            Show {place.path}:{place.line}
          </Button>
        )
      }
    >
      <InlineCode text={message} />
    </Notice>
  ))
}

function RunFailed() {
  const failure = useRun((run) => run.failure)
  const command = useCommand()
  // An update of the site has its own bar at the top of the page.
  if (failure === null || failure.title === UPDATED) return null
  return (
    <Notice
      meaning="failed"
      title={`${failure.title}.`}
      actions={
        failure.isBrowser === true ? (
          <Button size="sm" onPress={() => command('places')}>
            Where labs run…
          </Button>
        ) : (
          <Button size="sm" onPress={() => command('run')}>
            Run again
          </Button>
        )
      }
    >
      <InlineCode text={failure.detail} />{' '}
      <span className={styles.help}>
        <InlineCode text={failure.help} />
      </span>{' '}
      {failure.isBrowser === true && <SelfTestLink />}
    </Notice>
  )
}

/** A run that ended on its own gives the reason. One that the learner stopped needs none. */
function RunEnded() {
  const summary = useRun((run) => (run.status === 'ended' ? run.summary : null))
  const hasBegun = useRun((run) => run.events.length > 0)
  const command = useCommand()
  if (summary === null || summary.reason === 'stopped' || summary.detail === UPDATED) return null
  const why = summary.detail || summary.reason
  return (
    <Notice
      meaning={['virtual-time', 'made-room'].includes(summary.reason) ? 'degraded' : 'failed'}
      title={hasBegun ? 'The lab stopped:' : 'The lab did not start:'}
      actions={
        <Button size="sm" onPress={() => command('run')}>
          Run again
        </Button>
      }
    >
      {why}
      {/[.!?]$/.test(why) ? '' : '.'}
    </Notice>
  )
}

function ComposeChanged() {
  const isStale = useRun((run) => run.stale && isLive(run) && run.problems.length === 0)
  const command = useCommand()
  if (!isStale) return null
  return (
    <Notice
      title="The lab's configuration has changed."
      actions={
        <Button size="sm" onPress={() => command('run')}>
          Run again
        </Button>
      }
    >
      The lab keeps its old configuration until you run it again.
    </Notice>
  )
}
