import { Suspense, useEffect, useMemo, useRef, useState, type MouseEvent } from 'react'
import { Columns2, Copy, Ellipsis, FilePlus, Lock, Pencil, PencilLine, Trash2 } from 'lucide-react'
import { isWithin, computeFileEdits } from '../../shared/stores/files.ts'
import { createCountsTest } from '../../../contract/learner-files.ts'
import { plural } from '../../../lib/plural.ts'
import { canEdit, useLessonStores, useWorkspace } from '../../lab/index.ts'
import { deleteFile } from '../commands/undo.ts'
import { Button, Mark, Menu, plainToast, type MenuEntry } from '../../design/index.ts'
import { editorActions } from '../../editor/actions.ts'
import { useProblems } from '../../editor/use-markers.ts'
import type { Naming } from '../NameDialog.tsx'
import { fileRows, foldersAbove, type FileRow } from './file-rows.ts'
import { Tree } from '../../design/Tree.tsx'
import styles from './files.module.css'
import { useParts } from '../parts.ts'

/** A project with no more files than this starts with all its folders expanded. */
const FEW_FILES = 8

/** The project's folders and files. A folder shows the marks of everything in it. */
export function FileTree() {
  const { NameDialog } = useParts()
  const { lesson, workspace, ui } = useLessonStores()
  const files = useWorkspace((state) => state.files)
  const start = useWorkspace((state) => state.start)
  const active = useWorkspace((state) => state.active)
  const isEditable = useWorkspace((state) => canEdit(state.hold))
  const problems = useProblems()
  const [naming, setNaming] = useState<Naming | null>(null)
  const own = lesson.milestone === undefined ? [] : Object.keys(files).filter((path) => !Object.hasOwn(start, path))
  const { rows, toggle } = useRows(Object.keys(files), [active, ...own])
  const edited = useMemo(() => Object.keys(computeFileEdits(start, files)), [start, files])
  const counts = useMemo(() => createCountsTest(lesson, files), [lesson, files])
  const frame = useRef<HTMLDivElement>(null)
  useEffect(() => {
    frame.current?.querySelector('[aria-selected=true]')?.scrollIntoView({ block: 'nearest' })
  }, [active])

  const marksOf = ({ id }: FileRow) => ({
    isEdited: edited.some((path) => isWithin(path, id)),
    isLocked: Object.hasOwn(files, id) && !counts(id),
    count: problems.filter(({ path }) => isWithin(path, id)).length,
  })
  /** The row that had the focus may be gone. */
  const refocus = () =>
    requestAnimationFrame(() => frame.current?.querySelector<HTMLElement>('[tabindex="0"]')?.focus())
  const remove = ({ id }: FileRow) => {
    deleteFile(workspace, id, plainToast)
    refocus()
  }
  const endNaming = () => {
    setNaming(null)
    refocus()
  }
  return (
    <div ref={frame} className={styles.view} onContextMenu={openRowMenu}>
      <Tree
        label="Files"
        rows={rows}
        selected={active}
        labelOf={(row) => {
          const { isEdited, count } = marksOf(row)
          return [row.name, isEdited && 'edited', count > 0 && plural(count, 'problem')].filter(Boolean).join(', ')
        }}
        render={(row, isTabStop) => (
          <>
            <span className={styles.name} title={row.id}>
              {row.name}
            </span>
            <Marks {...marksOf(row)} />
            {isEditable && <RowMenu row={row} isTabStop={isTabStop} onName={setNaming} onDelete={() => remove(row)} />}
          </>
        )}
        onToggle={({ id }) => toggle(id)}
        onOpen={({ id }, isByEnter) => {
          workspace.getState().show(id)
          ui.getState().uncoverCode()
          if (isByEnter) requestAnimationFrame(() => editorActions.focus?.())
        }}
        onRename={({ id }) => isEditable && setNaming({ how: 'rename', path: id })}
      />
      {naming !== null && (
        <Suspense>
          <NameDialog {...naming} onClose={endNaming} />
        </Suspense>
      )}
    </div>
  )
}

/**
 * Whenever a file joins `wanted`, the folders above it expand. These are the file in front and, in a milestone, the
 * learner's own.
 */
function useRows(paths: readonly string[], wanted: string[]): { rows: FileRow[]; toggle(folder: string): void } {
  const [expanded, setExpanded] = useState(
    () => new Set((paths.length <= FEW_FILES ? paths : wanted).flatMap(foldersAbove)),
  )
  const [revealed, setRevealed] = useState(wanted)
  if (revealed.join() !== wanted.join()) {
    const added = wanted.filter((path, i) => (i === 0 ? path !== revealed[0] : !revealed.includes(path)))
    setRevealed(wanted)
    setExpanded(new Set([...expanded, ...added.flatMap(foldersAbove)]))
  }
  return {
    rows: fileRows(paths, (folder) => expanded.has(folder)),
    toggle(folder) {
      const next = new Set(expanded)
      if (!next.delete(folder)) next.add(folder)
      setExpanded(next)
    },
  }
}

function Marks({ isEdited, isLocked, count }: { isEdited: boolean; isLocked: boolean; count: number }) {
  return (
    <>
      {count > 0 && (
        <span className={styles.problems} data-number={count} title={plural(count, 'problem')}>
          <Mark meaning="failed" />
        </span>
      )}
      {isLocked && (
        <span className={`${styles.edited} ${styles.locked}`} title="Locked: edits here do not count">
          <Lock />
        </span>
      )}
      {isEdited && (
        <span className={styles.edited} title="Edited">
          <Pencil />
        </span>
      )}
    </>
  )
}

interface RowMenuProps {
  row: FileRow
  isTabStop: boolean
  onName(naming: Naming): void
  onDelete(): void
}

function RowMenu({ row: { id: path, isExpanded }, isTabStop, onName, onDelete }: RowMenuProps) {
  const { ui } = useLessonStores()
  const isFolder = isExpanded !== undefined
  const isText = useWorkspace(({ files }) => typeof files[path] === 'string')
  const openBeside = () => {
    ui.getState().showBeside(path)
    ui.getState().uncoverCode()
  }
  const entries: MenuEntry[] = [
    ...(isText ? [{ id: 'beside', title: 'Open to the side', icon: <Columns2 />, onSelect: openBeside }] : []),
    {
      id: 'new',
      title: 'New file here…',
      icon: <FilePlus />,
      onSelect: () => onName({ how: 'new', path: isFolder ? `${path}/` : path }),
    },
    {
      id: 'rename',
      title: 'Rename…',
      icon: <PencilLine />,
      keys: 'F2',
      onSelect: () => onName({ how: 'rename', path }),
    },
    { id: 'duplicate', title: 'Duplicate…', icon: <Copy />, onSelect: () => onName({ how: 'duplicate', path }) },
    { id: 'delete', title: isFolder ? 'Delete folder' : 'Delete', icon: <Trash2 />, danger: true, onSelect: onDelete },
  ]
  return (
    <Menu label={path} entries={entries}>
      <Button
        variant="quiet"
        size="sm"
        aria-label="Actions"
        title={`Actions for ${path}`}
        tabIndex={isTabStop ? 0 : -1}
        className={styles.actions}
      >
        <Ellipsis />
      </Button>
    </Menu>
  )
}

/** A right click, or the keyboard's menu key, opens the same menu as the row's button. */
function openRowMenu(event: MouseEvent): void {
  const button = (event.target as Element).closest('[role=treeitem]')?.querySelector('button')
  if (!button) return
  event.preventDefault()
  button.click()
}
