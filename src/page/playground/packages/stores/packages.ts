import { createStore, type StoreApi } from 'zustand/vanilla'
import {
  PACKAGE_LOCK,
  type AvailablePackages,
  type Installation,
  type PackageInstaller,
  type PackageProblem,
  type PackageReport,
} from '../../../../contract/packages.ts'
import { getErrorMessage } from '../../../../lib/error-message.ts'
import { definesLab } from '../../../shared/stores/contract.ts'
import { computeFileEdits, type ProjectFiles } from '../../../shared/stores/files.ts'
import { onChange } from '../../../lab/stores/follow-runs.ts'
import type { BasePorts } from '../../../shared/stores/ports.ts'
import { createProblemReader } from '../../../lab/stores/problems.ts'
import { isLive, type RunStore } from '../../../lab/stores/run/state.ts'
import { canEdit, type WorkspaceStore } from '../../../lab/stores/workspace.ts'
import type { LessonStores } from '../../../lab/stores/lesson-stores.ts'

export interface PackagePorts extends BasePorts {
  /** Installs Python packages. Only projects have it. Loaded when first used. */
  packages?(): Promise<PackageInstaller>
}

export interface PackageStores extends LessonStores {
  /** Only in a project, a folder, or a link to either. */
  packages?: PackagesStore
}

/** How long (ms) a list of packages must stay unchanged before it is read, so that half a name raises no question. */
const QUIET_MS = 1500

/** What the learner is asked or told about a project's packages. */
export type PackagePrompt =
  /** `isRequested`: the learner has just asked for the packages, so the question may take the focus. */
  | { kind: 'question'; names: readonly string[]; index: string; isRequested: boolean }
  | { kind: 'installing'; step: string }
  | { kind: 'failed'; names: readonly string[]; reason: string }
  | { kind: 'problems'; problems: readonly PackageProblem[] }

interface PackagesState {
  /** Null until the files have been read, and if they have never defined a lab. */
  report: PackageReport | null
  prompt: PackagePrompt | null
  /** The lab starts once the learner has answered. */
  isStartHeld: boolean
  /** Reads the lists again, and repeats a prompt that was dismissed. */
  ask(): Promise<void>
  /** The only action that contacts the package index. Resolves to null if it fails or is cancelled. */
  install(): Promise<Installation | null>
  cancel(): void
  dismiss(): void
  /** Adds requirements to a service's list, and returns that file's path. Rejects with a message for the learner. */
  add(service: string, requirements: string): Promise<string>
  available(): Promise<AvailablePackages>
}

export type PackagesStore = StoreApi<PackagesState>

interface Project {
  workspace: WorkspaceStore
  run: RunStore
  /** The files that the lab is read from. */
  files(): ProjectFiles
  /** Starts the lab as soon as it has its packages, or the learner does without them. */
  starts: boolean
  /** By default, the lock is a file of the workspace. */
  saveLock?(text: string): void
}

/** Writes the lock without opening it, and without a step to undo. */
export const writeLock = (workspace: WorkspaceStore, text: string): void =>
  workspace.setState(({ files, revision }) => ({ files: { ...files, [PACKAGE_LOCK]: text }, revision: revision + 1 }))

/** Follows the package lists of a project, and offers to install what is missing. */
export function openPackages(
  project: Project,
  { packages: load, timers }: Pick<PackagePorts, 'packages' | 'timers'>,
): { stores: { packages?: PackagesStore }; dispose(): void } {
  if (load !== undefined) return follow(project, load, timers)
  if (project.starts) void project.run.getState().start()
  return { stores: {}, dispose() {} }
}

function follow(project: Project, load: () => Promise<PackageInstaller>, timers: BasePorts['timers']) {
  const { workspace, run, files, saveLock = (text) => writeLock(workspace, text) } = project
  let cancelReading = () => {}
  /** Counts the readings. Only the latest one's outcome matters. */
  let readings = 0
  let installing: AbortController | null = null
  let dismissed: PackagePrompt | null = null
  /** The last installation's problems, until a list changes. */
  let refused: readonly PackageProblem[] | null = null

  const store = createStore<PackagesState>()((set, get) => ({
    report: null,
    prompt: null,
    isStartHeld: project.starts,

    ask() {
      dismissed = refused = null
      return read(true)
    },

    async install() {
      const { prompt } = get()
      if (prompt?.kind !== 'question' && prompt?.kind !== 'failed') return null
      const { signal } = (installing = new AbortController())
      const show = (step: string) => void (signal.aborted || set({ prompt: { kind: 'installing', step } }))
      const before = files()
      show('Contacting the package index…')
      try {
        const done = await (await load()).install(before, show, signal)
        signal.throwIfAborted()
        const isCurrent = !hasNewLists(before, files())
        if (done.lock !== null && workspace.getState().hold !== 'reading') saveLock(done.lock)
        installing = dismissed = null
        refused = isCurrent && done.problems.length > 0 ? done.problems : null
        if (done.installed.length > 0) void runWithPackages()
        await read()
        return done
      } catch (error) {
        if (signal.aborted) return null
        // Other downloads may still be under way.
        installing?.abort()
        installing = null
        set({ prompt: { kind: 'failed', names: prompt.names, reason: getErrorMessage(error) } })
        return null
      }
    },

    cancel() {
      installing?.abort()
      installing = null
      void read()
    },

    dismiss() {
      dismissed = get().prompt?.kind === 'failed' ? promptFor(get().report, false) : get().prompt
      set({ prompt: null })
      release()
    },

    async add(service, requirements) {
      const installer = await load()
      if (!canEdit(workspace.getState().hold)) throw new Error('These files are read-only in this tab.')
      const edits = await installer.add(files(), service, requirements)
      const [path = ''] = Object.keys(edits)
      workspace.getState().applyEdits(edits, path)
      await get().ask()
      return path
    },

    available: async () => (await load()).available(),
  }))

  function promptFor(report: PackageReport | null, isRequested: boolean): PackagePrompt | null {
    // The tab that edits the project asks.
    if (report === null || workspace.getState().hold === 'reading') return null
    const { missing, index } = report
    if (refused === null && missing.length > 0 && index !== null)
      return { kind: 'question', names: missing, index, isRequested }
    const problems = refused ?? report.problems
    return problems.length > 0 ? { kind: 'problems', problems } : null
  }

  async function read(isRequested = false): Promise<void> {
    cancelReading()
    const reading = ++readings
    // If this code cannot be loaded, the lab cannot be read either, and Run reports that.
    const report = await load()
      .then((installer) => installer.inspect({ ...files() }))
      .catch(() => null)
    if (reading !== readings || installing !== null) return
    const prompt = promptFor(report, isRequested)
    if (prompt === null) dismissed = null
    const isNew = subjectOf(prompt) !== subjectOf(dismissed)
    store.setState({ prompt: isNew ? prompt : null, ...(report === null ? {} : { report }) })
    if (prompt?.kind !== 'question') release()
  }

  function release(): void {
    if (!store.getState().isStartHeld) return
    store.setState({ isStartHeld: false })
    void run.getState().start()
  }

  /** A process gets its packages when the lab starts. */
  async function runWithPackages(): Promise<void> {
    if (store.getState().isStartHeld) return
    if (run.getState().status === 'starting')
      await new Promise<void>((resolve) => {
        const stop = onChange(
          run,
          (state) => state.status,
          () => (stop(), resolve()),
        )
        stops.push(stop)
      })
    const { status, summary, start, warm } = run.getState()
    const isWanted = isLive({ status }) || (status === 'ended' && summary?.reason !== 'stopped')
    // Warming reads the lab again, which tells the editor about the packages.
    await (isWanted ? start() : warm())
  }

  const problems = createProblemReader()
  let explained: unknown
  const stops = [
    workspace.subscribe((now, before) => {
      if (now.files === before.files && now.hold === before.hold) return
      if (now.hold === before.hold && !hasNewLists(before.files, now.files)) return
      readings++
      refused = null
      // The question must name what Install would fetch.
      if (installing === null) store.setState({ prompt: null })
      cancelReading()
      cancelReading = timers.after(QUIET_MS, () => void read())
    }),
    onChange(
      run,
      (state) => state.runId,
      () => {
        store.setState({ isStartHeld: false })
        if (store.getState().prompt === null) void read()
      },
    ),
    // A dismissed prompt returns when it explains an error.
    onChange(
      run,
      (state) => state.version,
      () => {
        const failure = problems
          .read(run.getState().events)
          .findLast(({ message }) => message.includes('No module named'))
        if (failure === undefined || failure === explained) return
        explained = failure
        if (dismissed === null) return
        dismissed = null
        void read()
      },
    ),
  ]
  void read()

  return {
    stores: { packages: store },
    dispose() {
      readings++
      cancelReading()
      installing?.abort()
      for (const stop of stops) stop()
    },
  }
}

const subjectOf = (prompt: PackagePrompt | null): string =>
  JSON.stringify(prompt?.kind === 'question' ? prompt.names : prompt)

const hasNewLists = (before: ProjectFiles, now: ProjectFiles): boolean =>
  Object.keys(computeFileEdits(before, now)).some((path) => definesLab(path, before, now))
