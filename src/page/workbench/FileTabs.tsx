import { useEffect, useRef, useState } from 'react'
import { ChevronDown, Pencil, X } from 'lucide-react'
import { useLessonStores, useWorkspace } from '../lab/index.ts'
import { useCommand } from './commands/use-command.ts'
import { classes, IconButton, Menu, reportNotLoaded, type MenuEntry } from '../design/index.ts'
import { useIsShown } from './introduced-controls.ts'
import { useHasSolution } from './SolutionButton.tsx'
import styles from './FileTabs.module.css'

/** The open files as tabs. The arrow keys move between them. */
export function FileTabs() {
  const open = useWorkspace((workspace) => workspace.open)
  const hasTools = useIsShown('files')
  return (
    <>
      <div className={styles.tabs} role="toolbar" aria-label="Open files" onKeyDown={walk} onWheel={scrollSideways}>
        {open.map((path) => (
          <FileTab key={path} path={path} among={open} canClose={hasTools} />
        ))}
      </div>
      {(hasTools || open.length === 0) && <FilesMenu />}
    </>
  )
}

function FileTab({ path, among, canClose }: { path: string; among: readonly string[]; canClose: boolean }) {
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
      {canClose && (
        <button type="button" aria-label={`Close ${path}`} className={styles.close} onClick={() => close(path)}>
          <X />
        </button>
      )}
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
  const stores = useLessonStores()
  const hasSolution = useHasSolution()
  const [entries, setEntries] = useState<MenuEntry[] | null>(null)
  const load = () => {
    setEntries(null)
    import('./files-menu.tsx').then(
      ({ filesMenu }) => setEntries(filesMenu(stores, hasSolution, command)),
      reportNotLoaded,
    )
  }
  return (
    <Menu label="Files" entries={entries} onOpen={load}>
      <IconButton label={`Files: open, add, reset${hasSolution ? ', compare' : ''}`} size="sm">
        <ChevronDown />
      </IconButton>
    </Menu>
  )
}
