import { createStore, type StoreApi } from 'zustand/vanilla'
import { checkLesson, type CheckOptions } from '../../../authoring/check-lesson.ts'
import { editsAfterReport, withoutRemovedChecks } from '../../../authoring/editing/sync-with-checks.ts'
import { draftToFolder } from '../../../authoring/editing/draft.ts'
import { followsResults } from '../../../authoring/editing/mutant-files.ts'
import type { LessonHost } from '../../../authoring/lesson-host.ts'
import { proveLesson } from '../../../authoring/prove-lesson.ts'
import { runnable } from '../../../authoring/runnable.ts'
import type { VariantReport } from '../../../authoring/variant-report.ts'
import type { FileEdits } from '../../../contract/files.ts'
import type { LoadedLesson } from '../../../contract/lesson.ts'
import { formatProblem, UsageError } from '../../../contract/usage-error.ts'
import { ONLY_WITHHELD } from '../../../contract/withheld.ts'
import { normaliseLessonFiles } from '../../../course/lesson/untrusted/read-folder.ts'
import { prepareWithheldChecks } from '../../../course/lesson/untrusted/withheld.ts'
import { getErrorMessage } from '../../../lib/error-message.ts'
import type { Timers } from '../../shared/stores/ports.ts'
import type { Prover } from './prover.ts'
import type { ParsedDraft } from './read-draft.ts'

/** A line of the table of `faultline check`. A lesson with several draws has one for each. */
export type Row = Omit<VariantReport, 'kind'> & { kind: VariantReport['kind'] | 'withheld' }

export interface ProofState {
  /** `blocked`: the lesson has a mistake with which no check can run. `unsaved`: edits cannot reach the folder. */
  status: 'running' | 'done' | 'blocked' | 'paused' | 'unsaved'
  /** The results for the present files so far, and those for earlier files that have none yet. */
  rows: readonly Row[]
  earlier: readonly Row[]
  /** Why the lesson could not be checked, apart from the problems in its files. */
  broken: readonly string[]
  /** What the lesson still lacks, and other notes, if a command checks it. */
  advice?: readonly string[]
  /** Only if the page itself checks the lesson. */
  setPaused?: (isPaused: boolean) => void
}

export interface Proof {
  store: StoreApi<ProofState>
  /** The draft has changed, and is not read yet. */
  outdate(): void
  begin(reading: ParsedDraft): void
  dispose(): void
}

/** How long (ms) typing has to pause before code runs. */
const QUIET_MS = 800

export const isSameRow = (a: Pick<Row, 'kind' | 'name'>, b: Pick<Row, 'kind' | 'name'>): boolean =>
  a.kind === b.kind && a.name === b.name

export const isProved = ({ status, rows, broken }: ProofState): boolean =>
  status === 'done' && broken.length === 0 && rows.every(({ ok }) => ok)

/** Returns the table after an edit, when all its results are those of earlier files. */
export function withOutdatedRows({ status, rows, earlier }: ProofState): Partial<ProofState> {
  const kept = earlier.filter((old) => !rows.some((row) => isSameRow(row, old)))
  return { status: status === 'paused' ? status : 'running', rows: [], earlier: [...rows, ...kept], broken: [] }
}

/** Runs further checks on the solution, beside the lesson's own files in checks/. `only` selects them, as pytest's -k does. */
async function onSolution(
  host: LessonHost,
  loaded: LoadedLesson,
  added: Record<string, string>,
  options: CheckOptions & { only: string },
): Promise<VariantReport> {
  const lesson = { ...loaded.lesson, checks: { ...loaded.lesson.checks, ...added } }
  const report = await checkLesson(host, { ...loaded, lesson, problems: [] }, { ...options, solution: true }, () => {})
  return report.variants[0]!
}

/** [AU6] Keeps the table of `faultline check` up to date with a draft. `write` changes the draft, if it may be edited. */
export function createProof(
  prover: Prover,
  timers: Timers,
  write: (edits: FileEdits) => boolean,
  isPaused: boolean,
): Proof {
  let running = new AbortController()
  let latest: ParsedDraft | undefined
  const store = createStore<ProofState>()((set) => ({
    status: isPaused ? 'paused' : 'running',
    rows: [],
    earlier: [],
    broken: [],
    setPaused(pauses) {
      set({ status: pauses ? 'paused' : 'running' })
      if (pauses) running.abort()
      else if (latest) begin(latest)
    },
  }))

  function outdate(): void {
    running.abort()
    store.setState(withOutdatedRows)
  }

  function begin(reading: ParsedDraft): void {
    latest = reading
    outdate()
    if (store.getState().status === 'paused' || write(withoutRemovedChecks(reading.draft, reading.loaded))) return
    if (reading.loaded.fatal.length > 0) return store.setState({ status: 'blocked', earlier: [] })
    const { signal } = (running = new AbortController())
    const end = (state: Partial<ProofState>): void => {
      if (!signal.aborted) store.setState({ status: 'done', earlier: [], ...state })
    }
    const cancel = timers.after(
      QUIET_MS,
      () => void prove(reading, signal).then(end, (error: unknown) => end({ broken: listErrorMessages(error) })),
    )
    signal.addEventListener('abort', cancel)
  }

  async function prove(reading: ParsedDraft, signal: AbortSignal): Promise<Partial<ProofState>> {
    const { draft } = reading
    const [host, loaded] = [await prover.hostFor(reading, signal), runnable(reading.loaded)]
    const add = (row: Row): void => {
      if (!signal.aborted) store.setState(({ rows }) => ({ rows: [...rows, row] }))
    }
    const { run } = prover.memory
    let isFirstDraw = true
    const { broken } = await proveLesson(
      host,
      loaded,
      {
        run,
        textResults: prover.memory.text,
        fix: !loaded.lesson.sitting,
        mayFix: (name) => followsResults(draft, name),
      },
      {
        variant: (report) =>
          signal.aborted || (isFirstDraw && write(editsAfterReport(draft, loaded, report))) || add(report),
        drawn: () => (isFirstDraw = false),
      },
    )
    const withheld = normaliseLessonFiles(draftToFolder(draft).withheld)
    if (Object.keys(withheld).length > 0 && !loaded.lesson.sitting)
      for (const one of loaded.variants ?? [loaded]) {
        const report = await onSolution(host, one, prepareWithheldChecks(one, withheld), { run, only: ONLY_WITHHELD })
        add({ ...report, kind: 'withheld', name: '' })
      }
    return { broken }
  }

  return { store, outdate, begin, dispose: () => running.abort() }
}

export const listErrorMessages = (error: unknown): string[] => [
  getErrorMessage(error),
  ...(error instanceof UsageError ? error.problems.map(formatProblem) : []),
]
