import { Suspense, useState } from 'react'
import { computeFileEdits } from '../../../../contract/files.ts'
import { HOSTED_LESSON_ID } from '../../../shared/stores/reserved-lesson-ids.ts'
import { useLessonStores, useRun, useUi, useWorkspace } from '../../../lab/index.ts'
import { Button, classes, InlineCode } from '../../../design/index.ts'
import { useCommand } from '../../../workbench/commands/use-command.ts'
import { Notice } from '../../../workbench/Notice.tsx'
import styles from '../../../workbench/Notices.module.css'
import { findLabFile } from '../../../../contract/lab.ts'
import { lazyDialog, lazyPart } from '../../../design/lazy.tsx'
import type { ProjectStores } from '../../../playground/stores/types.ts'

const ConflictNotice = lazyPart(() => import('./ConflictNotice.tsx'))
const CorrectionsDialog = lazyDialog(() => import('./CorrectionsDialog.tsx'))

/** Whether the open folder has no lab yet. */
const useHasNoLabYet = (): boolean => {
  const { folder } = useLessonStores()
  return useWorkspace((workspace) => folder !== null && findLabFile(workspace.files) === undefined)
}

/** Notices about the learner's files. `useHasWorkspaceNotices` decides when they are loaded. */
export default function WorkspaceNotices() {
  return (
    <>
      <OtherTab />
      <ChangedInFolder />
      <LessonCorrected />
      <NotStored />
      <ComposeProblems />
    </>
  )
}

function OtherTab() {
  const { autosave, folder, playground } = useLessonStores<ProjectStores>()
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
  const names = Object.keys(computeFileEdits(known, start))
  if (names.length === 0 || !isEditing || folder !== null || shared !== null || lesson.id === HOSTED_LESSON_ID)
    return null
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
            {problem.help !== '' && <Help text={problem.help} />}
          </li>
        ))}
      </ul>
    </Notice>
  )
}

/** Longer help, such as a list of all keys, would push the code out of view. In characters. */
const LONG_HELP = 240

/** [U52] The way out of a problem. Only the start of a long one is shown at first. */
function Help({ text }: { text: string }) {
  const [isOpen, setOpen] = useState(false)
  const isLong = text.length > LONG_HELP
  return (
    <div className={styles.unfolds}>
      <p className={classes(styles.help, isLong && !isOpen && styles.folded)} title={isLong ? text : undefined}>
        <InlineCode text={text} />
      </p>
      {isLong && (
        <button type="button" className={styles.place} aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          {isOpen ? 'Show less' : 'Show all'}
        </button>
      )}
    </div>
  )
}
