import { useEffect, useRef } from 'react'
import {
  ChevronDown,
  Download,
  FilePlus,
  FlaskConical,
  FolderOpen,
  ListRestart,
  Pencil,
  PencilLine,
  RotateCcw,
  Scale,
  Trash2,
  X,
} from 'lucide-react'
import { canEdit, useLessonStores, useWorkspace } from '../../stores/index.ts'
import { useCommand } from './commands/use-command.ts'
import { classes, IconButton, Menu, type MenuEntry } from '../design/index.ts'
import { countEdited } from './count-edited.ts'
import { useHasSolution } from './SolutionButton.tsx'
import styles from './FileTabs.module.css'

/** The open files as tabs. The arrow keys move between them. */
export function FileTabs() {
  const open = useWorkspace((workspace) => workspace.open)
  return (
    <>
      <div className={styles.tabs} role="toolbar" aria-label="Open files" onKeyDown={walk} onWheel={scrollSideways}>
        {open.map((path) => (
          <FileTab key={path} path={path} among={open} />
        ))}
      </div>
      <FilesMenu />
    </>
  )
}

function FileTab({ path, among }: { path: string; among: readonly string[] }) {
  const isActive = useWorkspace((workspace) => workspace.active === path)
  const isChanged = useWorkspace((workspace) => workspace.isChanged(path))
  const show = useWorkspace((workspace) => workspace.show)
  const close = useWorkspace((workspace) => workspace.close)
  const tab = useRef<HTMLDivElement>(null)
  useEffect(() => {
    if (isActive) tab.current?.scrollIntoView({ block: 'nearest', inline: 'nearest' })
  }, [isActive])
  return (
    <div ref={tab} className={classes(styles.tab, isActive && styles.active)}>
      <button
        type="button"
        className={styles.name}
        aria-pressed={isActive}
        title={path}
        onClick={() => show(path)}
        onAuxClick={() => close(path)}
      >
        <span className={styles.label}>{shortName(path, among)}</span>
        {isChanged && (
          <span className={styles.changed} title="Edited" role="img" aria-label="edited">
            <Pencil />
          </span>
        )}
      </button>
      <button type="button" aria-label={`Close ${path}`} className={styles.close} onClick={() => close(path)}>
        <X />
      </button>
    </div>
  )
}

/** Returns the file's name, or its whole path if another open file has the same name. */
function shortName(path: string, among: readonly string[]): string {
  const name = path.split('/').at(-1) ?? path
  return among.some((other) => other !== path && other.split('/').at(-1) === name) ? path : name
}

function walk(event: React.KeyboardEvent<HTMLElement>): void {
  const step = event.key === 'ArrowRight' ? 1 : event.key === 'ArrowLeft' ? -1 : 0
  if (step === 0) return
  const buttons = [...event.currentTarget.querySelectorAll<HTMLElement>('button[aria-pressed]')]
  const at = buttons.findIndex((button) => button.parentElement?.contains(document.activeElement))
  buttons[(at + step + buttons.length) % buttons.length]?.focus()
  event.preventDefault()
}

/** Most mice have only a vertical wheel. */
function scrollSideways({ currentTarget, deltaX, deltaY }: React.WheelEvent<HTMLElement>): void {
  if (deltaX === 0) currentTarget.scrollLeft += deltaY
}

function FilesMenu() {
  const command = useCommand()
  const { folder, sitting } = useLessonStores()
  const open = useWorkspace((workspace) => workspace.open)
  const hasSolution = useHasSolution()
  const active = useWorkspace((workspace) => workspace.active)
  const isActiveChanged = useWorkspace((workspace) => workspace.isChanged(workspace.active))
  const edited = useWorkspace(countEdited)
  const isEditing = useWorkspace((workspace) => canEdit(workspace.hold))
  const entries: MenuEntry[] = [
    {
      id: 'new',
      title: 'New file…',
      icon: <FilePlus />,
      keys: 'Alt+N',
      disabled: !isEditing,
      onSelect: () => command('new-file'),
    },
    ...(active === ''
      ? []
      : ([
          {
            id: 'rename',
            title: 'Rename this file…',
            icon: <PencilLine />,
            keys: 'Alt+F2',
            disabled: !isEditing,
            onSelect: () => command('rename-file'),
          },
          {
            id: 'delete',
            title: 'Delete this file',
            icon: <Trash2 />,
            disabled: !isEditing,
            onSelect: () => command('delete-file'),
          },
        ] satisfies MenuEntry[])),
    'line',
    {
      id: 'reset',
      title: 'Reset this file…',
      icon: <RotateCcw />,
      keys: 'Alt+Shift+R',
      disabled: !isEditing || !isActiveChanged,
      onSelect: () => command('reset-file'),
    },
    {
      id: 'reset-all',
      title: 'Reset all files…',
      icon: <ListRestart />,
      keys: 'Alt+Shift+Z',
      disabled: !isEditing || edited === 0,
      onSelect: () => command('reset-all'),
    },
    'line',
    ...(hasSolution
      ? [
          {
            id: 'solution',
            title: 'Compare with the solution…',
            icon: <Scale />,
            keys: 'Alt+S',
            onSelect: () => command('solution'),
          },
        ]
      : []),
    ...(folder === null
      ? []
      : [
          {
            id: 'folder',
            title: 'Open another folder…',
            icon: <FolderOpen />,
            keys: 'Alt+O',
            onSelect: () => command('folder'),
          },
        ]),
    ...(sitting === undefined
      ? [
          {
            id: 'copy',
            title: 'Open a copy in the playground',
            icon: <FlaskConical />,
            onSelect: () => command('copy-to-playground'),
          },
        ]
      : []),
    {
      id: 'download',
      title: 'Download the project',
      icon: <Download />,
      keys: 'Alt+Shift+S',
      onSelect: () => command('download'),
    },
    // Some tabs may be scrolled out of view.
    ...(open.length > 0 ? ['line' as const] : []),
    ...open.map((path) => ({ id: `open:${path}`, title: path, onSelect: () => command(`open:${path}`) })),
  ]
  return (
    <Menu label="Files" entries={entries}>
      <IconButton label={`Files: open, add, reset${hasSolution ? ', compare' : ''}`} size="sm">
        <ChevronDown />
      </IconButton>
    </Menu>
  )
}
