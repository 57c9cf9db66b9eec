import { createStore, type StoreApi } from 'zustand/vanilla'
import { applyEdits, type FileContent, type FileEdits, type Lesson } from '../../shared/stores/contract.ts'
import { computeFileEdits, isSameContent, isWithin, pathProblem, placeProblem } from '../../shared/stores/files.ts'
import type { ProjectFiles } from '../../shared/stores/files.ts'
import type { Draft } from '../../shared/stores/storage/types.ts'

/** Whether the learner's edits are saved. */
export type SaveState =
  | { kind: 'saved' }
  | { kind: 'saving' }
  /** The browser cannot store the edits, so they last only as long as this tab. */
  | { kind: 'memory'; reason: string }

/**
 * Which tab edits this lesson. `reading`: another tab does, and this one follows it. `conflict`: another tab has stored
 * a newer version while this one had edits of its own; the learner chooses a version. `viewing`: the files belong to a
 * shared run, not to the learner.
 */
export type EditLock = 'editing' | 'reading' | 'conflict' | 'viewing'

/** Learners can go on typing before they choose a version. These edits belong to this tab's version. */
export const canEdit = (hold: EditLock): boolean => hold === 'editing' || hold === 'conflict'

/** Files that a deletion or reset removed. They are kept as long as the page is open. */
export interface Loss {
  how: 'deleting' | 'resetting' | 'replacing'
  /** The files before the loss and after it; null if there was no file. */
  before: Draft['edits']
  after: Draft['edits']
  open: readonly string[]
  active: string
}

/** Returns what is lost when `files` replace those of a workspace. */
export const computeLoss = (
  how: Loss['how'],
  { files: now, open, active }: Pick<WorkspaceState, 'files' | 'open' | 'active'>,
  files: ProjectFiles,
): Loss => ({ how, before: computeFileEdits(files, now), after: computeFileEdits(now, files), open, active })

export interface WorkspaceState {
  /** The lesson's own files, to which a reset returns. */
  start: ProjectFiles
  /**
   * The lesson's files in the edition that the learner knows. It is an older one until they have seen its corrections.
   */
  known: ProjectFiles
  files: ProjectFiles
  /** Open tabs in order. */
  open: readonly string[]
  /** The file in front; '' when no tab is open. */
  active: string
  save: SaveState
  hold: EditLock
  /** Grows with every change of `files`, and is cheap to compare. */
  revision: number
  /** Losses that can be undone, latest last. */
  lost: readonly Loss[]

  edit(path: string, text: string): void
  show(path: string): void
  close(path: string): void
  /** These return '' or, in words for the learner, why the change is impossible. */
  add(path: string, text?: string): string
  /** These two take a file, or a folder with everything in it. */
  rename(from: string, to: string): string
  remove(path: string): void
  resetFile(path: string): void
  resetAll(): void
  /** Restores a loss, including its tabs. Whatever it replaces can be restored in turn. Returns the same as `add`. */
  bringBack(loss: Loss): string
  /** Changes several files in one step that can be undone, and shows one of them. */
  applyEdits(edits: FileEdits, show?: string): void
  /** Puts the result of a correction into the learner's file. */
  correct(path: string, file: FileContent | null): void
  /** Marks the lesson's corrections as seen. */
  knowStart(): void
  isChanged(path: string): boolean
  /** Whether any file differs from the lesson's own. */
  isEdited(): boolean
}

export type WorkspaceStore = StoreApi<WorkspaceState>

/** The files of one lesson in memory. saving/autosave.ts stores them, and sets `save` and `hold`. */
export function createWorkspace(lesson: Lesson, draft: Draft | null): WorkspaceStore {
  const start: ProjectFiles = lesson.start
  return createStore<WorkspaceState>()((set, get) => {
    const change = (files: ProjectFiles, rest: Partial<WorkspaceState> = {}) => {
      if (canEdit(get().hold)) set({ files, revision: get().revision + 1, ...rest })
    }
    /** Makes a change that removes the learner's text but can be undone. */
    const lose = (how: Loss['how'], files: ProjectFiles, rest: Partial<WorkspaceState>, lost = get().lost) =>
      change(files, { ...rest, lost: [...lost, computeLoss(how, get(), files)] })
    const without = (path: string): Partial<WorkspaceState> => {
      const { open, active } = get()
      const at = open.indexOf(active)
      const left = open.filter((other) => !isWithin(other, path))
      return { open: left, active: isWithin(active, path) ? (left[Math.min(at, left.length - 1)] ?? '') : active }
    }

    return {
      start,
      known: draft?.start ?? start,
      ...getInitialContent(lesson, draft),
      save: { kind: 'saved' },
      hold: 'editing',
      revision: 0,
      lost: [],

      edit(path, text) {
        const { files } = get()
        if (files[path] !== undefined && files[path] !== text) change({ ...files, [path]: text })
      },
      show(path) {
        const { files, open } = get()
        if (files[path] === undefined) return
        set({ active: path, open: open.includes(path) ? open : [...open, path] })
      },
      close: (path) => set(without(path)),
      add(path, text = '') {
        const problem = pathProblem(path, get().files)
        if (problem === '') change({ ...get().files, [path]: text }, { open: [...get().open, path], active: path })
        return problem
      },
      rename(from, to) {
        const { files, open, active } = get()
        if (from === to) return ''
        const problem = pathProblem(to, files)
        if (problem !== '') return problem
        const moved = (path: string) => (isWithin(path, from) ? to + path.slice(from.length) : path)
        const renamed = Object.entries(files).map(([path, file]) => [moved(path), file] as const)
        change(Object.fromEntries(renamed), { open: open.map(moved), active: moved(active) })
        return ''
      },
      remove(path) {
        const left = Object.entries(get().files).filter(([other]) => !isWithin(other, path))
        lose('deleting', Object.fromEntries(left), without(path))
      },
      resetFile(path) {
        const original = start[path]
        if (original === undefined) get().remove(path)
        else lose('resetting', { ...get().files, [path]: original }, {})
      },
      resetAll() {
        lose('resetting', start, getInitialContent(lesson, null))
      },
      bringBack(loss) {
        const { files, open: tabs, lost } = get()
        const paths = Object.keys(loss.before)
        const problem = paths.map((path) => placeProblem(path, files)).find((one) => one !== '')
        if (problem !== undefined) return problem
        const back = applyEdits(files, loss.before)
        const open = [...new Set([...loss.open, ...tabs])].filter((path) => back[path] !== undefined)
        const rest = { open, active: loss.active }
        const left = lost.filter((other) => other !== loss)
        const isNewer = paths.some(
          (path) => files[path] !== undefined && !isSameContent(files[path], loss.after[path] ?? undefined),
        )
        if (isNewer) lose('replacing', back, rest, left)
        else change(back, { ...rest, lost: left })
        return ''
      },
      applyEdits(edits, show = get().active) {
        const files = applyEdits(get().files, edits)
        const open = [...new Set([...get().open, show])].filter((path) => files[path] !== undefined)
        lose('replacing', files, { open, active: open.includes(show) ? show : (open[0] ?? '') })
      },
      correct(path, file) {
        const files = applyEdits(get().files, { [path]: file })
        lose('replacing', files, file === null ? without(path) : {})
      },
      knowStart() {
        if (canEdit(get().hold)) set({ known: start })
      },
      isChanged: (path) => !isSameContent(get().files[path], start[path]),
      isEdited: () => Object.keys(computeFileEdits(start, get().files)).length > 0,
    }
  })
}

/** Returns the files and tabs of a draft, or those that the lesson opens with if there is none. */
export function getInitialContent(
  lesson: Lesson,
  draft: Draft | null,
): Pick<WorkspaceState, 'files' | 'open' | 'active'> {
  const files = draft === null ? lesson.start : applyEdits(lesson.start, draft.edits)
  const wanted = draft === null ? lesson.open : draft.open
  const open = wanted.filter((path) => files[path] !== undefined)
  const active = draft !== null && open.includes(draft.active) ? draft.active : (open[0] ?? '')
  return { files, open, active }
}
