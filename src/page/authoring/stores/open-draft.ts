import { createStore, type StoreApi } from 'zustand/vanilla'
import { prefixPaths } from '../../../authoring/editing/draft.ts'
import {
  applyFirstDraw,
  isSameFocus,
  pickPackageLock,
  placeInView,
  buildRunFiles,
} from '../../../authoring/editing/editor-files.ts'
import type { Focus } from '../../../authoring/editing/editor-files.ts'
import { applyEdits, computeFileEdits, selectTextFiles, type FileEdits, type Files } from '../../../contract/files.ts'
import { selectPytestFiles } from '../../../contract/folder.ts'
import type { Lesson } from '../../../contract/lesson.ts'
import type { SandboxRuntime } from '../../../contract/runtime.ts'
import { filesUnder } from '../../../course/lesson/overlay.ts'
import { toLinkBaseLesson, folderToLesson } from '../../playground/folder/stores/lesson.ts'
import { openOwnRun } from '../../lab/stores/own-run.ts'
import { openPackages } from '../../playground/packages/stores/packages.ts'
import { autosaveWorkspace, loadDraft } from '../../lab/stores/saving/autosave.ts'
import { toDraftId } from '../../playground/stores/ids.ts'
import { buildSharePath } from '../../workbench/share/stores/share-link.ts'
import { SolutionInLink } from '../../lab/stores/share-options.ts'
import { canEdit, createWorkspace, type WorkspaceStore } from '../../lab/stores/workspace.ts'
import { trackAnswers } from './answers.ts'
import { DRAFT_NOT_FOUND, type Authoring } from './authoring.ts'
import { createHistory, type History } from './history.ts'
import type { Library } from './library.ts'
import { createLiveFigures } from './live-figures.ts'
import { createMutations } from './mutations.ts'
import { createProof, type Proof } from './proof.ts'
import { Prover } from './prover.ts'
import { listPublished } from './published.ts'
import { readDraft, readerOfLibrary, type DraftReader, type ParsedDraft } from './read-draft.ts'
import { showFiles } from './shown-files.ts'
import type { PlaygroundPorts } from '../../playground/stores/ports.ts'
import { createLessonStores } from '../../lesson/stores/create-stores.ts'
import { lazyBreaks } from '../../playground/breaks/stores/lazy-breaks.ts'
import type { ProjectStores } from '../../playground/stores/types.ts'

export interface DraftState {
  focus: Focus
  reading: ParsedDraft
  /** Where the author has put the cursor in lesson.md, counted from the end of the frontmatter, which others edit too. */
  cursor: number | undefined
  /** Whether the table shows what a learner with the starter reads. */
  showsFeedback?: boolean
}

/** A draft that is open in the editor. Its `workspace` shows one version of the services; `files` is all of it. */
export interface OpenDraft extends ProjectStores {
  id: string
  files: WorkspaceStore
  state: StoreApi<DraftState>
  /** For a lesson on disk: its page for learners, whose version changes with each save. */
  site?: StoreApi<{ lessonId: string; version: string | undefined }>
  library: Library
  prover: Prover
  proof: Proof['store']
  mutations: ReturnType<typeof createMutations>
  history: History
  /** Changes the draft. Returns false if that changes nothing, or if another tab is editing it. */
  write(edits: FileEdits): boolean
  /** Resolves to the reading of the draft as it is now. */
  read(): Promise<ParsedDraft>
}

/** How long (ms) typing has to pause before the draft is read again. */
const READ_AFTER_MS = 200

/** The table has a sandbox of its own, so the author's needs none that waits for Check. */
function withoutPreparing(ports: PlaygroundPorts): PlaygroundPorts {
  const plain = (runtime: SandboxRuntime): SandboxRuntime => ({ ...runtime, prepareCheck() {} })
  const { runtime, runtimeFor } = ports
  return {
    ...ports,
    runtime: plain(runtime),
    ...(runtimeFor && { runtimeFor: (...given) => plain(runtimeFor(...given)) }),
  }
}

/** Where a draft is kept, and what checks it. */
export interface DraftHome {
  id: string
  /** The draft as it was opened. Its history is stored under its id. */
  stored: Lesson
  files: WorkspaceStore
  ports: PlaygroundPorts
  library: Library
  reader: DraftReader
  /** Begins to save the draft, and to check it. */
  attach(editor: DraftEditor): Pick<OpenDraft, 'autosave' | 'folder' | 'playground'> & { proof: Proof }
}

export interface DraftEditor extends Pick<OpenDraft, 'prover' | 'history' | 'state' | 'write'> {
  /** Whether the draft's last change was made in this editor. */
  isEditedHere(): boolean
  /** Reads the draft again although it has not changed. */
  reread(): void
}

/** Opens a draft of this browser. It is stored like a project of the playground. `tell` shows a message. */
export async function openDraft(id: string, authoring: Authoring, tell: (text: string) => void): Promise<OpenDraft> {
  const [storage, projects] = await Promise.all([authoring.ports.projects(), authoring.app.projects()])
  // A draft that is here opens at once, and follows if the school has a later one.
  const arrived = authoring.app.schoolWork?.lessonDrafts?.sync()
  const project = (await storage.read(id)) ?? (await arrived?.then(() => storage.read(id)))
  if (project?.kind !== 'lesson') throw new Error(DRAFT_NOT_FOUND)
  const ports: PlaygroundPorts = { ...authoring.ports, drafts: storage.drafts }
  const { files: first, ...card } = project
  const stored: Lesson = { ...folderToLesson(project.name, first), id: toDraftId(id), open: [] }
  const loaded = await loadDraft(stored.id, ports)
  if (loaded.problem !== '') throw new Error(loaded.problem)
  const files = createWorkspace(stored, loaded.draft)
  const library = await authoring.library(files.getState().files)

  const attach: DraftHome['attach'] = ({ prover, history, state, write }) => {
    const from = { stored: loaded.stored, restored: loaded.draft !== loaded.stored, tab: ports.newId() }
    const autosave = autosaveWorkspace(stored, files, from, ports)
    state.subscribe(({ reading: { settled } }, before) => {
      // The list of drafts shows the title. If the browser refuses this, it refuses the draft too, and says so.
      if (settled.title !== before.reading.settled.title) projects.rename(id, settled.title).catch(() => {})
    })
    return {
      // A drill or an exam takes many minutes to prove.
      proof: createProof(prover, ports.timers, write, state.getState().reading.loaded.lesson.sitting !== undefined),
      autosave: {
        ...autosave,
        // If the storage is full, the editor has said so already.
        yieldToOther: () =>
          history.beforeReplacing(files.getState().files).then(autosave.yieldToOther, autosave.yieldToOther),
      },
      folder: null,
      playground: {
        card: createStore(() => card),
        rename: (name: string) => projects.rename(id, name),
        shareFiles: () => Promise.reject(new Error('Choose Publish to share a lesson.')),
      },
    }
  }
  return editDraft({ id, stored, files, ports, library, reader: readerOfLibrary(library), attach }, authoring, tell)
}

/** Opens the editor on a draft, wherever that is kept. */
export async function editDraft(
  home: DraftHome,
  authoring: Authoring,
  tell: (text: string) => void,
): Promise<OpenDraft> {
  const { id, stored, files, library, reader } = home
  const ports: PlaygroundPorts = {
    ...withoutPreparing(home.ports),
    loadWorld: () => home.ports.loadWorld(state.getState().reading.loaded.worldOf ?? ''),
  }
  const draft = (): Files => files.getState().files
  const reading = await readDraft(draft(), reader)
  const { focus = { kind: 'starter' } } = placeInView(files.getState().active)
  const state = createStore<DraftState>()(() => ({ focus, reading, cursor: undefined }))

  let written: Files | undefined
  function write(edits: FileEdits): boolean {
    const { hold, revision } = files.getState()
    const next = applyEdits(draft(), edits)
    if (!canEdit(hold) || Object.keys(computeFileEdits(draft(), next)).length === 0) return false
    history.beforeEdit(draft(), proof.store.getState())
    files.setState({ files: (written = next), revision: revision + 1 })
    return true
  }
  const history = createHistory(stored.id, ports)
  const prover = new Prover(home.ports, write)
  const isEditedHere = (): boolean => draft() === written
  const { proof, ...saving } = home.attach({ prover, history, state, write, isEditedHere, reread })
  const mutations = createMutations(prover)

  /** The run and the checks keep this object, so it is changed in place. React gets a copy. */
  const lesson: Lesson = {
    ...stored,
    ...reading.settled,
    start: {},
    open: ['lesson.md', ...reading.loaded.lesson.open],
  }
  let lessonInView = { ...lesson }
  const view = () => ({ focus: state.getState().focus, ground: state.getState().reading.ground })
  const { workspace, refresh } = showFiles(lesson, {
    folder: files,
    view,
    write,
    show: (wanted) => state.setState({ focus: wanted }),
    tell,
  })
  const answers = trackAnswers(() => buildRunFiles(draft(), { kind: 'starter' }, view().ground))
  let running: Files = {}
  const runFiles = (): Files => {
    const next = buildRunFiles(draft(), view().focus, view().ground)
    if (Object.keys(computeFileEdits(running, next)).length === 0) return running
    if (view().focus.kind !== 'starter') answers.note(next)
    return (running = next)
  }
  const checks = (): Files => selectPytestFiles(prefixPaths('checks', filesUnder(applyFirstDraw(draft()), 'checks')))
  const own = openOwnRun(workspace, { lesson, files: runFiles, checks, onVerdict() {} }, authoring.app.settings, ports)
  const packages = openPackages({ workspace, run: own.run.store, files: runFiles, starts: false }, ports)

  let cancelReading = (): void => {}
  let isClosed = false
  let isReadingStale = false
  async function read(): Promise<ParsedDraft> {
    cancelReading()
    const last = state.getState().reading
    if (last.draft === draft() && !isReadingStale) return last
    isReadingStale = false
    const next = await readDraft(draft(), reader, last)
    if (isClosed) return next
    if (next.draft !== draft()) return read()
    lessonInView = { ...Object.assign(lesson, next.settled) }
    state.setState({ reading: next })
    proof.begin(next)
    return next
  }
  function readSoon(): void {
    cancelReading()
    cancelReading = ports.timers.after(READ_AFTER_MS, () => void read().catch((error: unknown) => tell(String(error))))
  }
  function reread(): void {
    isReadingStale = true
    readSoon()
  }
  const stops = [
    files.subscribe((now, before) => {
      refresh()
      if (now.files === before.files) return
      proof.outdate()
      readSoon()
    }),
    state.subscribe((now, before) => {
      if (now.focus !== before.focus || now.reading !== before.reading) refresh()
      if (now.focus !== before.focus) history.mark()
      // The draft is stored with one open file, which is enough to find the version in view again.
      const active = Object.keys(draft()).find((path) => isSameFocus(placeInView(path).focus, now.focus)) ?? ''
      if (active !== files.getState().active) files.setState({ open: [active], active })
    }),
  ]
  proof.begin(reading)
  // A folder may have changed during the first reading.
  if (reading.draft !== draft()) readSoon()

  const dispose = (): void => {
    isClosed = true
    for (const stop of [
      ...stops,
      cancelReading,
      proof.dispose,
      mutations.getState().stop,
      packages.dispose,
      own.dispose,
    ])
      stop()
    prover.release()
    ports.runtime.release?.()
  }
  const stores = createLessonStores({ ...own, ports, dispose }, authoring.app.settings, {
    kind: 'draft',
    lesson,
    ...{ id, files, state, library, prover, proof: proof.store, mutations, history, write, read },
    ...saving,
    workspace,
    ...lazyBreaks(workspace, own),
    labFiles: runFiles,
    drawFigure: createLiveFigures(() => state.getState().reading.loaded, {
      ...ports,
      readLab: (read) => ports.readLab({ ...read, ...pickPackageLock(draft()) }),
    }),
    ...packages.stores,
    project: () => ports.projectOf({ ...lesson, checks: selectTextFiles(checks()) }, runFiles()),
    async share(options = {}) {
      const run = own.run.store.getState()
      if (!options.withSolution && answers.areIn(run)) throw new SolutionInLink()
      const published = listPublished(draft(), library)
      return buildSharePath(toLinkBaseLesson(lesson), run, own.ui.getState(), ports, options, published)
    },
  })
  return {
    ...stores,
    get lesson() {
      return lessonInView
    },
  }
}
