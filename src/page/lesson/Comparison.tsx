import { X } from 'lucide-react'
import { Suspense, useEffect, useMemo, useRef, useState, type ReactNode } from 'react'
import { getFileText, computeFileEdits, type Files } from '../../contract/files.ts'
import { listLocated } from '../../contract/location.ts'
import { codingSteps } from '../../course/diff/coding-steps.ts'
import { canEdit, useChecks, useLessonStores, useUi, useWorkspace } from '../lab/index.ts'
import { mergeText } from '../shared/stores/merge-text.ts'
import { trackLine, trackRange } from '../lab/stores/track-lines.ts'
import { Button, IconButton, plainToast, Skeleton } from '../design/index.ts'
import { editorActions } from '../editor/actions.ts'
import { offerUndo } from '../workbench/commands/undo.ts'
import { FileComparison } from '../workbench/FileComparison.tsx'
import { findNeededLine } from './needed-line.ts'
import { lazyPart } from '../design/lazy.tsx'
import type { VersionedStores } from '../workbench/versions/stores/versions.ts'
import styles from './Comparison.module.css'

const DiffView = lazyPart(() => import('../editor/DiffView.tsx'))

/** [U72] [U80] The last step of help. It stands below the editor, so that the learner's own code stays in view. */
export default function Comparison() {
  const comparison = useUi((ui) => ui.comparison)
  if (comparison === null) return null
  return comparison.kind === 'step' ? <StepSolution key={comparison.id} id={comparison.id} /> : <Change />
}

/** What one step changes. A learner who is stuck can go on from there. */
function StepSolution({ id }: { id: string }) {
  const { lesson, workspace, versions, ui } = useLessonStores<VersionedStores>()
  const { title, before, after } = useMemo(() => codingSteps(lesson).find((step) => step.id === id)!, [lesson, id])
  const isEditable = useWorkspace(({ hold }) => canEdit(hold))
  const use = async () => {
    const store = await versions!()
    await store.getState().load()
    const result = store.getState().restore({ edits: computeFileEdits(lesson.start, after) })
    if (result === 'restored') offerUndo(workspace, `Your files now contain the solution to “${title}”.`, plainToast)
    else
      plainToast(result === 'same' ? 'Your files already match this solution.' : 'Another tab is editing these files.')
    ui.getState().compare(null)
  }
  return (
    <Pane
      title={`Solution: ${title}`}
      note={`Using this solution replaces ${lesson.milestone ? 'your whole project' : 'your files'} with the model solution up to this step. Your own work is kept as an earlier version.`}
      before={before}
      after={after}
      labels={['Before this step', 'After this step']}
    >
      {versions && (
        <Button size="sm" isDisabled={!isEditable} onPress={() => void use()}>
          Use this solution
        </Button>
      )}
    </Pane>
  )
}

/** The change with which the failed checks have passed. */
function Change() {
  const { workspace, ui } = useLessonStores()
  const checked = useChecks(({ request }) => request!.run.files)
  const changed = useChecks(({ locating }) => locating?.location?.changed)
  const { hold, files } = useWorkspace((state) => state)
  const edits = useMemo(() => mergeChange(checked, files, changed ?? {}), [checked, files, changed])
  const after = useMemo(() => ({ ...checked, ...changed }), [checked, changed])
  const apply = () => {
    for (const [path, text] of edits!) workspace.getState().edit(path, text)
    // The place is no longer wrong, so it loses its mark.
    ui.setState({ help: {} })
    plainToast('The change is applied. Check again to see it pass.')
    ui.getState().compare(null)
    editorActions.focus?.()
  }
  return (
    <Pane
      title="A change that passes the checks"
      note={`Found by trial and error, so there may be a better fix.${edits ? '' : ' You have edited these lines since, so apply it by hand.'}`}
      before={checked}
      after={after}
      labels={['As checked', 'With the change']}
    >
      <Button size="sm" isDisabled={!edits || !canEdit(hold)} onPress={apply}>
        Apply the change
      </Button>
    </Pane>
  )
}

/** The learner's files with a change that was made to the checked ones; null if their own edits touch it. */
function mergeChange(checked: Files, files: Files, changed: Record<string, string>): [string, string][] | null {
  const edits = Object.entries(changed).map(([path, text]): [string, string | null] => [
    path,
    mergeText(getFileText(checked, path) ?? '', getFileText(files, path) ?? '', text),
  ])
  return edits.every((edit): edit is [string, string] => edit[1] !== null) ? edits : null
}

interface PaneProps {
  title: string
  note: string
  before: Files
  after: Files
  labels: readonly [string, string]
  /** The button that takes the change over. */
  children: ReactNode
}

function Pane({ title, note, before, after, labels, children }: PaneProps) {
  const { ui, workspace, checks } = useLessonStores()
  const paths = Object.keys(computeFileEdits(before, after)).sort()
  // What the learner does from here on must not move the comparison.
  const [{ active, files }] = useState(workspace.getState())
  const [{ request, locating }] = useState(checks.getState())
  const places = listLocated(locating?.location?.places ?? [])
  const [path, setPath] = useState(
    [...places.map(({ file }) => file), active].find((one) => paths.includes(one)) ?? paths[0] ?? '',
  )
  const [was = '', is = '', mine = ''] = [before, after, files].map((all) => getFileText(all, path))
  const place = places.find(({ file }) => file === path)
  const line = findNeededLine(was, is, mine, place && trackRange(request!.run.files, after, place))
  const pane = useRef<HTMLElement>(null)
  useEffect(() => pane.current?.focus(), [])
  useEffect(() => {
    const own = getFileText(workspace.getState().files, path)
    if (own === undefined) return
    const show = () => ui.getState().showPlace(path, trackLine(is, own, line))
    // The editor has to have its new height first.
    let frame = requestAnimationFrame(() => (frame = requestAnimationFrame(show)))
    return () => cancelAnimationFrame(frame)
  }, [path, is, line, workspace, ui])
  const close = () => {
    ui.getState().compare(null)
    editorActions.focus?.()
  }
  return (
    <section ref={pane} className={styles.pane} aria-label={title} tabIndex={-1}>
      <header className={styles.head}>
        <h2>{title}</h2>
        {paths.length > 1 && (
          <select aria-label="Changed file" value={path} onChange={({ target }) => setPath(target.value)}>
            {paths.map((one) => (
              <option key={one}>{one}</option>
            ))}
          </select>
        )}
        {children}
        <IconButton label="Close the comparison" size="sm" onPress={close}>
          <X aria-hidden />
        </IconButton>
        <p>{note}</p>
      </header>
      <div className={styles.diff}>
        {typeof (after[path] ?? before[path]) === 'string' ? (
          <Suspense fallback={<Skeleton lines={8} label="Loading the comparison" />}>
            <DiffView path={path} before={was} after={is} labels={labels} isBrief line={line} />
          </Suspense>
        ) : (
          <FileComparison path={path} mine={before[path]} theirs={after[path]} whose="The changed" />
        )}
      </div>
    </section>
  )
}
