import { lazy, Suspense, useState } from 'react'
import { editsOf } from '../../../../contract/files.ts'
import { labFileIn } from '../../../../contract/lab.ts'
import { UPDATED } from '../../../../lib/site-update.ts'
import { HOSTED, useAppStores, useLessonStores, useRun, useUi, useWorkspace } from '../../../stores/index.ts'
import { useServiceFailures } from '../../editor/use-markers.ts'
import { useCommand } from '../../workbench/commands/use-command.ts'
import { Button, InlineCode } from '../../design/index.ts'
import { LazyPackageNotices } from '../../packages/LazyPackageNotices.tsx'
import { placeText } from '../../places/use-place.ts'
import { SelfTestLink } from '../../self-test/SelfTestLink.tsx'
import { Notice } from '../../workbench/Notice.tsx'
import styles from '../../workbench/Notices.module.css'

const WentBack = lazy(async () => ({ default: (await import('./WentBack.tsx')).WentBack }))
const ClusterNotices = lazy(() => import('./ClusterNotices.tsx'))
const ConflictNotice = lazy(() => import('./ConflictNotice.tsx'))
const CorrectionsDialog = lazy(() => import('./CorrectionsDialog.tsx'))

/** Whether the open folder has no lab yet. */
const useHasNoLabYet = (): boolean => {
  const { folder } = useLessonStores()
  return useWorkspace((workspace) => folder !== null && labFileIn(workspace.files) === undefined)
}

/** Marks the element that contains the notices. */
export const NOTICES = 'data-notices'

/** Notices that the learner needs now, the most urgent first. Each offers an action. */
export function Notices() {
  const hasWentBack = useRun(({ left }) => left.length > 0)
  const { shared, sitting } = useLessonStores()
  const hasCluster = useRun(
    ({ began, status }) => began?.lab.cluster !== undefined && (status === 'running' || status === 'paused'),
  )
  return (
    <div className={styles.notices} {...{ [NOTICES]: '' }}>
      <OtherTab />
      <ChangedInFolder />
      <LessonCorrected />
      <NotStored />
      <ComposeProblems />
      <LazyPackageNotices>
        <ComposeChanged />
      </LazyPackageNotices>
      {hasCluster && shared === null && sitting === undefined && (
        <Suspense>
          <ClusterNotices />
        </Suspense>
      )}
      <ServiceFailures />
      <RunFailed />
      <RunsElsewhere />
      <RunEnded />
      {hasWentBack && (
        <Suspense>
          <WentBack />
        </Suspense>
      )}
    </div>
  )
}

function OtherTab() {
  const { autosave, folder, playground } = useLessonStores()
  const subject = playground === undefined ? 'lesson' : 'project'
  const hold = useWorkspace((workspace) => workspace.hold)
  // A shared run already has its banner at the top of the page.
  if (hold === 'editing' || hold === 'viewing' || folder !== null) return null
  if (hold === 'reading') {
    return (
      <Notice
        meaning="degraded"
        title={`This ${subject} is open in another tab.`}
        actions={
          <Button size="sm" onPress={() => void autosave.takeOver()}>
            Edit here
          </Button>
        }
      >
        This tab shows the same files, read-only.
      </Notice>
    )
  }
  return (
    <Notice
      meaning="degraded"
      title={`Another tab has saved different edits to this ${subject}.`}
      actions={
        <>
          <Button size="sm" onPress={() => void autosave.yieldToOther()}>
            Use the other tab’s
          </Button>
          <Button size="sm" variant="primary" onPress={() => void autosave.takeOver()}>
            Keep these
          </Button>
        </>
      }
    >
      Nothing is overwritten until you choose.
    </Notice>
  )
}

/** A new edition of the lesson differs from the one that the learner's work began with. Their work stays as it is. */
function LessonCorrected() {
  const { lesson, folder, shared, workspace } = useLessonStores()
  const known = useWorkspace((state) => state.known)
  const start = useWorkspace((state) => state.start)
  const isEditing = useWorkspace((state) => state.hold === 'editing')
  const [isOpen, setOpen] = useState(false)
  const names = Object.keys(editsOf(known, start))
  if (names.length === 0 || !isEditing || folder !== null || shared !== null || lesson.id === HOSTED) return null
  return (
    <Notice
      title={`This lesson was corrected: ${names.join(', ')}.`}
      actions={
        <>
          <Button size="sm" onPress={() => setOpen(true)}>
            See what changed
          </Button>
          <Button size="sm" variant="quiet" onPress={() => workspace.getState().knowStart()}>
            Dismiss
          </Button>
        </>
      }
    >
      Your work and your points are kept.
      {isOpen && (
        <Suspense>
          <CorrectionsDialog onClose={() => setOpen(false)} />
        </Suspense>
      )}
    </Notice>
  )
}

/** Another program has changed a file that was being edited here. */
function ChangedInFolder() {
  const { autosave, folder } = useLessonStores()
  return folder === null ? null : (
    <Suspense>
      <ConflictNotice folder={folder} autosave={autosave} />
    </Suspense>
  )
}

function NotStored() {
  const command = useCommand()
  const { folder } = useLessonStores()
  const save = useWorkspace((workspace) => workspace.save)
  if (save.kind !== 'memory') return null
  return (
    <Notice
      meaning="degraded"
      title={save.reason}
      actions={
        <Button size="sm" onPress={() => command('download')}>
          Download the files
        </Button>
      }
    >
      {folder === null
        ? 'Everything works, but your edits are lost when this tab closes.'
        : 'Your edits are kept in this browser, and saved when the folder is available again.'}
    </Notice>
  )
}

function ComposeProblems() {
  const problems = useRun((run) => run.problems)
  const revealCode = useUi((ui) => ui.revealCode)
  // A folder without a lab has its own notice, which explains how to add one.
  const isToCome = useHasNoLabYet()
  if (problems.length === 0 || isToCome) return null
  const first = problems[0]!
  return (
    <Notice meaning="failed" title={`${first.file} cannot be run yet.`}>
      <ul className={styles.list}>
        {problems.map((problem) => (
          <li key={`${problem.file}:${problem.line}:${problem.key}:${problem.message}`}>
            <p>
              <button type="button" className={styles.place} onClick={() => revealCode(problem.file, problem.line)}>
                {problem.file === first.file ? 'line ' : `${problem.file}:`}
                {problem.line}
              </button>
              {problem.key !== '' && (
                <>
                  <code>{problem.key}</code>:{' '}
                </>
              )}
              <InlineCode text={problem.message} />
            </p>
            {problem.help !== '' && (
              <p className={styles.help}>
                <InlineCode text={problem.help} />
              </p>
            )}
          </li>
        ))}
      </ul>
    </Notice>
  )
}

/**
 * Services that have exited or cannot be reached: an endless loop, no memory left, an early exit, the wrong port. Each
 * service is listed once.
 */
function ServiceFailures() {
  const failures = useServiceFailures()
  const revealCode = useUi((ui) => ui.revealCode)
  const last = new Map(failures.map((failure) => [failure.process, failure]))
  return [...last.values()].map(({ process, what, message, place }) => (
    <Notice
      key={process}
      meaning="failed"
      title={`${process} ${what}:`}
      actions={
        place && (
          <Button size="sm" onPress={() => revealCode(place.path, place.line)}>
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

/** The chosen runtime is unavailable, so the lab runs in the page. The learner may keep it that way. */
function RunsElsewhere() {
  const fallback = useRun((run) => run.fallback)
  const { settings } = useAppStores()
  const { run } = useLessonStores()
  if (fallback === null) return null
  const stayHere = () => settings.getState().setRuntime('local')
  const tryAgain = () => {
    run.setState({ fallback: null })
    void run.getState().warm()
  }
  return (
    <Notice
      meaning="degraded"
      title={`This lab runs in the page, not ${placeText(fallback.place)}.`}
      actions={
        <>
          {fallback.address !== '' ? (
            <Button size="sm" onPress={() => location.assign(fallback.address)}>
              Open the isolated page
            </Button>
          ) : (
            <Button size="sm" onPress={tryAgain}>
              Try again
            </Button>
          )}
          <Button size="sm" onPress={stayHere}>
            Always in the page
          </Button>
        </>
      }
    >
      <InlineCode text={fallback.detail} />{' '}
      <span className={styles.help}>
        <InlineCode text={fallback.help} />
      </span>{' '}
      {fallback.place === 'webcontainer' && <SelfTestLink />}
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
      meaning={summary.reason === 'virtual-time' ? 'degraded' : 'failed'}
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
  const isStale = useRun(
    (run) => run.stale && (run.status === 'running' || run.status === 'paused') && run.problems.length === 0,
  )
  const command = useCommand()
  if (!isStale) return null
  return (
    <Notice
      title="The lab's setup has changed."
      actions={
        <Button size="sm" onPress={() => command('run')}>
          Run again
        </Button>
      }
    >
      The lab keeps its old setup until you run it again.
    </Notice>
  )
}
