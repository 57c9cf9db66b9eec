import { createStore, type StoreApi } from 'zustand/vanilla'
import { getErrorMessage } from '../../../../lib/error-message.ts'
import type { FileContent, Files, Folder, Lesson } from '../../../shared/stores/contract.ts'
import { applyEdits, computeFileEdits, isSameContent, type ProjectFiles } from '../../../shared/stores/files.ts'
import type { FolderConflict, FolderState } from '../../../lab/stores/lesson-stores.ts'
import type { Autosave } from '../../../lab/stores/saving/autosave.ts'
import type { FolderJournal, UnwrittenEdits } from '../../../shared/stores/storage/types.ts'
import type { Timers } from '../../../shared/stores/ports.ts'
import { computeLoss, createWorkspace, type EditLock, type WorkspaceStore } from '../../../lab/stores/workspace.ts'
import { mergeFolderChanges, type FolderMergeResult } from './merge.ts'

/** How long (ms) an edit waits for the next one before it is written, and a change in the folder before it is read. */
const WRITE_AFTER_MS = 250
const READ_AFTER_MS = 100
/** The interval (ms) between attempts to reach a folder that is out of reach. */
const RETRY_MS = 2000

interface FolderSyncPorts {
  folderJournal: FolderJournal
  timers: Timers
}

/** The maximum number of attempts to write while another program keeps changing the folder. */
const MAX_ATTEMPTS = 5

/**
 * Keeps a workspace and its folder in step. Edits are soon written to the folder, and changes by other programs are
 * read. If both sides have changed a file, the learner chooses a version. `known`: the last version on which page and
 * folder agreed. `tell` receives the files that wait for a choice.
 */
function syncFolder(
  folder: Folder,
  workspace: WorkspaceStore,
  known: ProjectFiles,
  tell: (conflicts: readonly FolderConflict[]) => void,
  { folderJournal, timers }: FolderSyncPorts,
): Autosave {
  let agreed: Files = { ...known }
  let conflicts: readonly string[] = []
  let cancel: (() => void) | null = null
  let syncing: Promise<void> | null = null
  let again = false
  let over = false

  const filesNow = (): ProjectFiles => workspace.getState().files
  const agreeOn = (path: string, file: FileContent | null): void => {
    agreed = applyEdits(agreed, { [path]: file })
  }

  const soon = (ms: number): void => {
    cancel?.()
    if (!over) cancel = timers.after(ms, () => void sync())
  }

  /** Syncs are sequential. A change during one starts another. */
  async function sync(): Promise<void> {
    cancel?.()
    cancel = null
    again = true
    while (syncing !== null) await syncing
    if (!again) return
    again = false
    syncing = syncOnce().finally(() => {
      syncing = null
    })
    await syncing
  }

  async function syncOnce(): Promise<void> {
    try {
      for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
        const { files: theirs } = await folder.read()
        if (await writeAll(take(mergeFolderChanges(agreed, filesNow(), theirs), theirs))) return settle()
        // Another program wrote first, so read the folder again.
      }
      throw new Error('Another program keeps writing to the folder.')
    } catch (error) {
      if (differences().length > 0) journal()
      workspace.setState({ save: { kind: 'memory', reason: getErrorMessage(error) } })
      if (cancel === null) soon(RETRY_MS)
    }
  }

  /** Shows the changes that only the folder has. Returns the paths that only the page has changed. */
  function take({ files, unwritten, conflicts: both }: FolderMergeResult, theirs: ProjectFiles): string[] {
    const open = new Set([...unwritten, ...both])
    for (const path of new Set([...Object.keys(agreed), ...Object.keys(theirs)]))
      if (!open.has(path)) agreeOn(path, theirs[path] ?? null)
    conflicts = both
    tell(both.map((path) => ({ path, theirs: theirs[path] ?? null })))
    const state = workspace.getState()
    const hold: EditLock = folder.isReadOnly ? 'viewing' : both.length > 0 ? 'conflict' : 'editing'
    if (files === state.files) {
      if (state.hold !== hold) workspace.setState({ hold })
      return unwritten
    }
    const tabs = state.open.filter((path) => files[path] !== undefined)
    const active = tabs.includes(state.active) ? state.active : (tabs[0] ?? '')
    workspace.setState({ files, open: tabs, active, hold, revision: state.revision + 1 })
    return unwritten
  }

  async function writeAll(paths: readonly string[]): Promise<boolean> {
    for (const path of paths) if (!(await write(path))) return false
    return true
  }

  async function write(path: string): Promise<boolean> {
    const file = filesNow()[path] ?? null
    if (isSameContent(file, agreed[path] ?? null)) return true
    if (!(await folder.write(path, file, agreed[path] ?? null))) return false
    agreeOn(path, file)
    return true
  }

  /** Edits made during the sync are written later, as changes to what has just been written. */
  function settle(): void {
    if (differences().some((path) => !conflicts.includes(path))) return journal()
    if (conflicts.length === 0) folderJournal.clear(folder.id)
    if (workspace.getState().save.kind !== 'saved') workspace.setState({ save: { kind: 'saved' } })
  }

  const differences = (): string[] => {
    const files = filesNow()
    return [...new Set([...Object.keys(agreed), ...Object.keys(files)])].filter(
      (path) => !isSameContent(files[path], agreed[path]),
    )
  }

  function journal(): void {
    const files = filesNow()
    const entries = differences().map((path): [string, UnwrittenEdits[string]] => [
      path,
      { before: agreed[path] ?? null, text: files[path] ?? null },
    ])
    folderJournal.write(folder.id, Object.fromEntries(entries))
  }

  const unsubscribe = workspace.subscribe((now, before) => {
    if (now.files === before.files || (now.hold !== 'conflict' && differences().length === 0)) return
    // Written immediately, so that the edit survives if the tab closes.
    journal()
    if (now.save.kind === 'saved') workspace.setState({ save: { kind: 'saving' } })
    soon(WRITE_AFTER_MS)
  })
  const unwatch = folder.watch(() => soon(READ_AFTER_MS))
  if (differences().length > 0) void sync()

  return {
    flushNow() {
      if (differences().length > 0) void sync()
    },
    /** Keeps the page's version and overwrites the folder's. */
    async takeOver() {
      const theirs = (await folder.read()).files
      for (const path of conflicts) agreeOn(path, theirs[path] ?? null)
      await sync()
    },
    /** Keeps the folder's version. */
    async yieldToOther() {
      const edits = Object.fromEntries(conflicts.map((path) => [path, agreed[path] ?? null]))
      const own = workspace.getState()
      const files = applyEdits(own.files, edits)
      workspace.setState({
        files,
        revision: own.revision + 1,
        lost: [...own.lost, computeLoss('replacing', own, files)],
      })
      await sync()
    },
    async dispose() {
      await sync()
      if (differences().length > 0) journal()
      over = true
      cancel?.()
      unsubscribe()
      unwatch()
    },
  }
}

/** Makes a workspace of a folder's files, which are `lesson.start`, and keeps the two in step. */
export function openSynced(
  folder: Folder,
  lesson: Lesson,
  left: FolderState['left'],
  ports: FolderSyncPorts,
): { workspace: WorkspaceStore; store: StoreApi<FolderState>; autosave: Autosave } {
  const { files: begun, known } = withUnwritten(lesson.start, ports.folderJournal.read(folder.id))
  const workspace = createWorkspace(lesson, {
    lessonId: lesson.id,
    version: 0,
    edits: computeFileEdits(lesson.start, begun),
    open: lesson.open,
    active: lesson.open[0] ?? '',
  })
  if (folder.isReadOnly) workspace.setState({ hold: 'viewing' })
  const store = createStore<FolderState>()(() => ({ conflicts: [], left }))
  const autosave = syncFolder(folder, workspace, known, (conflicts) => store.setState({ conflicts }), ports)
  return { workspace, store, autosave }
}

/**
 * Applies the edits that an earlier page could not write to the folder's files. `known`: the last version on which both
 * agreed.
 */
function withUnwritten(files: ProjectFiles, left: UnwrittenEdits | null): { files: ProjectFiles; known: ProjectFiles } {
  const entries = Object.entries(left ?? {})
  return {
    files: applyEdits(files, Object.fromEntries(entries.map(([path, { text }]) => [path, text]))),
    known: applyEdits(files, Object.fromEntries(entries.map(([path, { before }]) => [path, before]))),
  }
}
