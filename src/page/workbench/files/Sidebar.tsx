import { Suspense, useEffect, useState, type ReactNode } from 'react'
import { FilePlus, FolderTree, Search } from 'lucide-react'
import { canEdit, useLessonStores, useUi, useWorkspace } from '../../lab/index.ts'
import { useSettings } from '../../shared/hooks.tsx'
import type { SidebarView } from '../../lab/stores/ui.ts'
import { useCommand } from '../commands/use-command.ts'
import { classes, IconButton } from '../../design/index.ts'
import { loadEditor } from '../../editor/load.ts'
import { nextTask, whenIdle } from '../../shared/idle.ts'
import { useIsPhone, useIsTablet } from '../../shared/use-media-query.ts'
import { anchorOf, useIsShown } from '../introduced-controls.ts'
import { isLargeProject, sidebarView } from './sidebar-view.ts'
import { lazyPart } from '../../design/lazy.tsx'
import styles from './Sidebar.module.css'

/** The views wait for the text and the buttons to load, and let the editor's request go first. */
const SidebarViews = lazyPart<{ view: SidebarView | null }>(() =>
  new Promise<void>((resolve) => void whenIdle(resolve, 500))
    // The editor's own idle callback may run later than this one. The editor reports a failure itself.
    .then(() => void loadEditor().catch(() => {}))
    .then(nextTask)
    .then(() => import('./SidebarViews.tsx')),
)

function useSidebarView(): SidebarView | null {
  return sidebarView({
    sidebar: useUi((ui) => ui.sidebar),
    isCodeCovered: useUi((ui) => ui.isCodeCovered),
    beside: useUi((ui) => ui.beside),
    fileTree: useSettings((settings) => settings.fileTree),
    isLarge: isLargeProject(useLessonStores()),
    isPhone: useIsPhone(),
    isTablet: useIsTablet(),
  })
}

/** The start of the editor's bar. While the sidebar is open, this is its heading, so the buttons keep their places. */
export function SidebarButtons() {
  const view = useSidebarView()
  const isPhone = useIsPhone()
  const command = useCommand()
  const close = useUi((ui) => ui.closeSidebar)
  const isEditable = useWorkspace((workspace) => canEdit(workspace.hold))
  if (!useIsShown('files')) return null
  return (
    <div
      className={classes(styles.buttons, view !== null && !isPhone && styles[view])}
      style={{ anchorName: anchorOf('files') }}
    >
      <IconButton
        label="File tree"
        keys="Ctrl+B"
        size="sm"
        aria-expanded={view === 'files'}
        onPress={() => command('file-tree')}
      >
        <FolderTree />
      </IconButton>
      <IconButton
        label="Search in all files"
        keys="Ctrl+Shift+F"
        size="sm"
        aria-expanded={view === 'search'}
        onPress={() => (view === 'search' ? close() : command('search-files'))}
      >
        <Search />
      </IconButton>
      {view === 'files' && isEditable && !isPhone && (
        <IconButton label="New file…" keys="Alt+N" size="sm" className={styles.new} onPress={() => command('new-file')}>
          <FilePlus />
        </IconButton>
      )}
    </div>
  )
}

/** Puts the file tree or the search beside the code. On a phone they take its place until a file is chosen. */
export function WithSidebar({ children }: { children: ReactNode }) {
  const { workspace, ui } = useLessonStores()
  const view = useSidebarView()
  const covers = useIsPhone() && view !== null
  const [wasOpened, setOpened] = useState(false)
  if (view !== null && !wasOpened) setOpened(true)
  useEffect(
    () => workspace.subscribe(({ active }, before) => active !== before.active && ui.getState().uncoverCode()),
    [workspace, ui],
  )
  return (
    <div className={styles.split}>
      <div className={classes(styles.sidebar, view !== null && styles[covers ? 'cover' : view])} hidden={view === null}>
        <Suspense>{wasOpened && <SidebarViews view={view} />}</Suspense>
      </div>
      <div className={styles.code} inert={covers}>
        {children}
      </div>
    </div>
  )
}
