import { createStore, type StoreApi } from 'zustand/vanilla'
import { prefixPaths } from '../../../authoring/editing/draft.ts'
import { applyFirstDraw, isSameFocus, placeInView, buildRunFiles } from '../../../authoring/editing/editor-files.ts'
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
import { createMutations } from './mutations.ts'
import { createProof, type Proof } from './proof.ts'
import { Prover } from './prover.ts'
import { listPublished } from './published.ts'
import { readDraft, type ParsedDraft } from './read-draft.ts'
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
}

/** A draft that is open in the editor. Its `workspace` shows one version of the services; `files` is all of it. */
export interface OpenDraft extends ProjectStores {
  id: string
  files: WorkspaceStore
  state: StoreApi<DraftState>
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

/** Opens a draft. It is stored like a project of the playground. `tell` shows a message. */
export async function openDraft(id: string, authoring: Authoring, tell: (text: string) => void): Promise<OpenDraft> {
  const [storage, projects] = await Promise.all([authoring.ports.projects(), authoring.app.projects()])
  // A draft that is here opens at once, and follows if the school has a later one.
  const arrived = authoring.app.schoolWork?.lessonDrafts?.sync()
  const project = (await storage.read(id)) ?? (await arrived?.then(() => storage.read(id)))
  if (project?.kind !== 'lesson') throw new Error(DRAFT_NOT_FOUND)
  const ports: PlaygroundPorts = {
    ...withoutPreparing(authoring.ports),
    drafts: storage.drafts,
    loadWorld: () => authoring.ports.loadWorld(state.getState().reading.loaded.worldOf ?? ''),
  }
  const { files: first, ...card } = project
  const stored: Lesson = { ...folderToLesson(project.name, first), id: toDraftId(id), open: [] }
  const loaded = await loadDraft(stored.id, ports)
  if (loaded.problem !== '') throw new Error(loaded.problem)
  const files = createWorkspace(stored, loaded.draft)
  const draft = (): Files => files.getState().files
  const library = await authoring.library(draft())
  const reading = await readDraft(draft(), library)
  const { focus = { kind: 'starter' } } = placeInView(files.getState().active)
  const state = createStore<DraftState>()(() => ({ focus, reading, cursor: undefined }))
  const from = { stored: loaded.stored, restored: loaded.draft !== loaded.stored, tab: ports.newId() }
  const autosave = autosaveWorkspace(stored, files, from, ports)

  function write(edits: FileEdits): boolean {
    const { hold, revision } = files.getState()
    const next = applyEdits(draft(), edits)
    if (!canEdit(hold) || Object.keys(computeFileEdits(draft(), next)).length === 0) return false
    history.beforeEdit(draft(), proof.store.getState())
    files.setState({ files: next, revision: revision + 1 })
    return true
  }
  const history = createHistory(stored.id, ports)
  const prover = new Prover(authoring.ports, write)
  // A drill or an exam takes many minutes to prove.
  const proof = createProof(prover, ports.timers, write, reading.loaded.lesson.sitting !== undefined)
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
  async function read(): Promise<ParsedDraft> {
    cancelReading()
    const last = state.getState().reading
    if (last.draft === draft()) return last
    const next = await readDraft(draft(), library, last)
    if (isClosed) return next
    if (next.draft !== draft()) return read()
    lessonInView = { ...Object.assign(lesson, next.settled) }
    state.setState({ reading: next })
    proof.begin(next)
    // The list of drafts shows the title. If the browser refuses this, it refuses the draft too, and says so.
    if (next.settled.title !== last.settled.title) projects.rename(id, next.settled.title).catch(() => {})
    return next
  }
  const stops = [
    files.subscribe((now, before) => {
      refresh()
      if (now.files === before.files) return
      proof.outdate()
      cancelReading()
      cancelReading = ports.timers.after(
        READ_AFTER_MS,
        () => void read().catch((error: unknown) => tell(String(error))),
      )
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
    autosave: {
      ...autosave,
      // If the storage is full, the editor has said so already.
      yieldToOther: () => history.beforeReplacing(draft()).then(autosave.yieldToOther, autosave.yieldToOther),
    },
    workspace,
    ...lazyBreaks(workspace, own),
    labFiles: runFiles,
    playground: {
      card: createStore(() => card),
      rename: (name: string) => projects.rename(id, name),
      shareFiles: () => Promise.reject(new Error('Choose Publish to share a lesson.')),
    },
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
