import { Suspense } from 'react'
import { isStarting, useLessonStores, useRun, useWorkspace, type RunState, type SaveState } from '../lab/index.ts'
import { NO_AUTOSAVE } from '../lab/stores/saving/autosave.ts'
import { useDiagnostics } from '../editor/python/diagnostics-store.ts'
import { lazyOptional } from '../design/lazy.tsx'
import { HeldBack } from './HeldBack.tsx'
import { UNDER_CODE, useStatusMessage } from './status-line.ts'
import styles from './EditorStatus.module.css'

const Problems = lazyOptional(() => import('./Problems.tsx'))

/** A quiet line under the code: problems, what the lab is doing, and where the edits are. */
export function EditorStatus({ hasEditor }: { hasEditor: boolean }) {
  const { folder, autosave } = useLessonStores()
  const save = useWorkspace((workspace) => workspace.save)
  const hold = useWorkspace((workspace) => workspace.hold)
  const run = useRun((state) => runWords(state))
  const said = useStatusMessage()
  return (
    <footer className={styles.status} {...{ [UNDER_CODE]: '' }}>
      <Suspense>{hasEditor && <Problems />}</Suspense>
      <HeldBack />
      <span className={styles.run} role="status" title={run || said} aria-live={run === '' ? 'polite' : 'off'}>
        {run || said}
      </span>
      <NoHelp />
      <span className={styles.tab}>Esc, then Tab leaves the editor</span>
      <span>
        {hold === 'editing'
          ? autosave === NO_AUTOSAVE
            ? 'Not saved'
            : saveWords(save, folder?.name ?? null)
          : hold === 'conflict'
            ? 'Not saved until you choose'
            : 'Read-only'}
      </span>
    </footer>
  )
}

/** Tells the learner that completion and other help did not load. The editor works without them. */
function NoHelp() {
  const hasFailed = useDiagnostics(({ help }) => help === 'failed')
  return (
    hasFailed && (
      <span title="Reload the page to try again. Editing, running and checking work without it.">
        Completion did not load
      </span>
    )
  )
}

function saveWords({ kind }: SaveState, folder: string | null): string {
  if (kind === 'saving') return 'Saving…'
  if (kind === 'saved') return `Saved in ${folder ?? 'this browser'}`
  return folder === null ? 'Kept in this tab only' : 'Kept in this browser'
}

function runWords(state: RunState): string {
  const { status, boot } = state
  const starting = isStarting(state)
  if (!starting && status !== 'warming') return ''
  const subject = starting ? 'Starting the lab' : 'Getting the sandbox ready'
  if (boot === null || boot.phase === 'ready') return `${subject}…`
  if (boot.phase === 'download' && boot.total > 0)
    return `${subject}: ${megabytes(boot.loaded)} of ${megabytes(boot.total)} MB`
  return `${subject}: ${PHASES[boot.phase]}`
}

const PHASES = {
  download: 'loading',
  compile: 'compiling',
  restore: 'restoring the snapshot',
  'cold-boot': 'starting Python for the first time',
}
const megabytes = (bytes: number): string => (bytes / 1e6).toFixed(1)
