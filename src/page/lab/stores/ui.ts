import { createStore, type StoreApi } from 'zustand/vanilla'
import type { DebugTarget, LineVisit } from '../../../contract/debug-target.ts'
import type { HelpStep } from '../../../contract/help.ts'
import type { Layout } from '../../../contract/workbench.ts'
import type { LabEvent, Ns, PanelId, RunLink, SavedRequest } from '../../shared/stores/contract.ts'
import type { AbandonedRun } from './run/abandoned-run.ts'
import type { SourceLine } from '../../../contract/process.ts'

/**
 * The log that the panels show: the live run's, one that the learner left by going back, or the world of one failed
 * check.
 */
export type LogSource =
  | { kind: 'run' }
  | { kind: 'left'; run: AbandonedRun }
  | { kind: 'check'; id: string; seed: number; title: string }

/** The part of the page that a phone shows in full height. */
export type Sheet = 'prose' | 'code' | 'panels'

export type MetricsView = 'services' | 'explore' | 'dashboards' | 'alerts'

/** The parts that can take all the room beside the text. */
export type Enlargeable = 'code' | 'map' | 'panel'

/** What can be shown beside the editor. */
export type SidebarView = 'files' | 'search'

/** What stands below the editor: the solution of a step, or the change that the lab has found. */
type Comparison = { kind: 'step'; id: string } | { kind: 'change' }

/** A way to the solution: all of it, one step's part, the change that the lab has found, or files that may contain it. */
export type SolutionUse = 'whole' | 'step' | 'change' | 'version' | 'figure'

/** A request in the panel Traces: its number there, and the name of its log. */
interface TracedRequest {
  span: number
  log: string
}

/** What a lesson that has passed still needs before the learner goes on. */
interface LastStep {
  title: string
  note: string
  button: string
  run(): void
}

export interface UiState {
  panel: PanelId
  source: LogSource
  /** The selected event. */
  selectedSeq: number | null
  /** The failure that "Find what breaks" has opened last: its event, the end of its recording, and its words. */
  found?: { event: LabEvent; until: Ns; failure: NonNullable<RunLink['failure']> } | undefined
  selectedProcess: string | null
  /** The filter of the logs as typed, and the request whose entries they show; null for all. */
  logFilter: string
  logRequest: TracedRequest | null
  /** `seq` of the traceback at which the logs were opened. */
  logEntry: number | null
  /** The filter of the traces as typed, and the request that is selected there. */
  traceFilter: string
  traced: TracedRequest | null
  metricsView: MetricsView
  /** The moment that the panels show; null means now. */
  cursor: Ns | null
  /** The visible part of the time bar; null means all of it. */
  range: readonly [Ns, Ns] | null
  /**
   * The last request that the learner asked to send. `isQueued`: it is waiting for its service to start.
   * `sent`: the run has it under this id, which its log may not show yet.
   */
  sending: { request: SavedRequest; isQueued: boolean; sent?: { id: string; runId: string | null } } | null
  /** A place in the code to show; `nonce` distinguishes two equal requests. `isQuiet`: the focus stays where it is. */
  reveal: {
    path: string
    line: number
    range: readonly [number, number] | undefined
    nonce: number
    isQuiet?: true
  } | null
  /** [U56] The file that stands beside the one in front; '' for none. */
  beside: string
  sidebar: SidebarView
  /** Whether the sidebar is in front of the code, on a screen without room for both. */
  isCodeCovered: boolean
  sheet: Sheet
  /** Null until something changes the layout that the lesson opened in. */
  layout: Layout | null
  enlarged: Enlargeable | null
  /** [U50] Whether the learner has turned to the lab since they last worked in the code. */
  isLabRaised: boolean
  /** Grows each time a link asks for a part of the page, even if that part is already in front. */
  asked: number
  /**
   * The event whose code the debugger shows, and the log that has it; null while the debugger is closed. `returnTo`: the
   * panel that was in front, if the log is in view only for the debugger.
   */
  debugging: (DebugTarget & { source: LogSource; returnTo?: PanelId | undefined }) | null
  /** [U80] The last step of help that the learner has asked for, by the id of the check. */
  help: Readonly<Record<string, HelpStep>>
  /** [U126] The id of the failed check that the learner has turned to last. */
  chosenCheck?: string
  comparison: Comparison | null
  /** [U81] The files of the last Check were reset or replaced, so its failure says nothing about the editor's code. */
  isFailureObsolete: boolean
  /** [U104] The use of the solution that waits for the learner to confirm it. */
  solutionQuestion: { use: SolutionUse; proceed(): void } | null
  /** By the paths of the workspace. */
  breakpoints: readonly SourceLine[]
  /** Only a school sets it. */
  lastStep?: LastStep | undefined

  showPanel(panel: PanelId): void
  showSheet(sheet: Sheet): void
  setLayout(layout: Layout): void
  enlarge(part: Enlargeable | null): void
  raiseLab(isRaised: boolean): void
  selectProcess(process: string | null): void
  filterLogs(filter: string): void
  /** Shows all entries of a service, or of a request and all that it caused. */
  showLogs(of: string | TracedRequest, entry?: number): void
  filterTraces(filter: string): void
  selectRequest(request: TracedRequest | null): void
  /** Shows a request in the traces. */
  showTrace(request: TracedRequest): void
  /** Opens the Metrics panel at one of its views. */
  showMetrics(view: MetricsView): void
  /** Shows an event: selects it and moves the cursor to it. */
  select(seq: number, t: Ns): void
  setCursor(cursor: Ns | null): void
  setRange(range: readonly [Ns, Ns] | null): void
  /** Returns from the past to the present: the cursor follows the run again. */
  backToNow(): void
  /** Shows the world of a failed check in the panels, at the moment that explains the failure. */
  showCheck(source: Omit<Extract<LogSource, { kind: 'check' }>, 'kind'>, t: Ns, seq?: number, panel?: PanelId): void
  /** Shows a run that the learner left in the panels, at its end. */
  showLeft(run: AbandonedRun): void
  setSending(request: SavedRequest, isQueued: boolean): void
  /** `range`: the characters of the line to select, counted from 0. */
  revealCode(path: string, line: number, range?: readonly [number, number]): void
  /** Scrolls to a line, but leaves the focus and a phone's sheet where they are. */
  showPlace(path: string, line: number): void
  chooseCheck(check: string): void
  askForHelp(check: string, step: HelpStep): void
  compare(comparison: Comparison | null): void
  showBeside(path: string): void
  /** Opens the debugger on an event of the log in view, or at a line that ran around it. */
  debug(seq: number, at?: LineVisit): void
  /** [DB13] Opens the debugger on a failed check. `show` puts the check's run in the panels, until the debugger closes. */
  debugCheck(target: DebugTarget, show: () => void): void
  closeDebugger(): void
  showSidebar(view: SidebarView): void
  /** Ends a search, and uncovers the code. Whether the file tree stays beside it is a setting. */
  closeSidebar(): void
  uncoverCode(): void
}

export type UiStore = StoreApi<UiState>

export function createUi(): UiStore {
  const now = { cursor: null, selectedSeq: null, range: null }
  return createStore<UiState>()((set, get) => {
    /** Brings a part of the page into view, in every layout. */
    const ask = (sheet: Sheet): Partial<UiState> => {
      const { asked, enlarged, layout, isLabRaised } = get()
      const isCovered = sheet !== 'prose' && enlarged !== (sheet === 'code' ? 'code' : 'panel')
      return {
        sheet,
        asked: asked + 1,
        enlarged: isCovered ? null : enlarged,
        layout: sheet === 'code' ? 'write' : layout,
        isLabRaised: isLabRaised || sheet === 'panels',
      }
    }
    const withDebugger = (target: DebugTarget, returnTo: PanelId | undefined): Partial<UiState> => ({
      debugging: { ...target, source: get().source, returnTo },
      ...ask('code'),
      isLabRaised: false,
    })
    const withoutDebugger = (): Partial<UiState> => {
      const panel = get().debugging?.returnTo
      return { debugging: null, ...(panel && { ...now, source: { kind: 'run' }, panel }) }
    }
    return {
      panel: 'requests',
      source: { kind: 'run' },
      ...now,
      selectedProcess: null,
      logFilter: '',
      logRequest: null,
      logEntry: null,
      traceFilter: '',
      traced: null,
      metricsView: 'services',
      sending: null,
      reveal: null,
      beside: '',
      sidebar: 'files',
      isCodeCovered: false,
      sheet: 'prose',
      layout: null,
      enlarged: null,
      isLabRaised: false,
      asked: 0,
      debugging: null,
      help: {},
      comparison: null,
      isFailureObsolete: false,
      solutionQuestion: null,
      breakpoints: [],

      showPanel: (panel) => set({ panel, ...ask('panels') }),
      showSheet: (sheet) => set(ask(sheet)),
      setLayout: (layout) => set({ layout }),
      enlarge: (enlarged) => set({ enlarged }),
      raiseLab: (isLabRaised) => set({ isLabRaised }),
      selectProcess: (selectedProcess) => set({ selectedProcess }),
      filterLogs: (logFilter) => set({ logFilter }),
      showLogs: (of, entry) =>
        set({
          logEntry: entry ?? null,
          selectedProcess: typeof of === 'string' ? of : null,
          logRequest: typeof of === 'string' ? null : of,
          logFilter: '',
          panel: 'logs',
          ...ask('panels'),
        }),
      filterTraces: (traceFilter) => set({ traceFilter }),
      selectRequest: (traced) => set({ traced }),
      showTrace: (traced) => set({ traced, traceFilter: '', range: null, panel: 'traces', ...ask('panels') }),
      showMetrics: (metricsView) => set({ metricsView, panel: 'metrics', ...ask('panels') }),
      select: (selectedSeq, t) => set({ selectedSeq, cursor: t }),
      setCursor: (cursor) => set({ cursor }),
      setRange: (range) => set({ range }),
      backToNow: () => set({ ...now, source: { kind: 'run' } }),
      showCheck: (source, t, seq, panel = 'events') =>
        set({
          source: { kind: 'check', ...source },
          chosenCheck: source.id,
          cursor: t,
          range: null,
          selectedSeq: seq ?? null,
          panel,
          ...ask('panels'),
        }),
      showLeft: (run) => set({ ...now, source: { kind: 'left', run } }),
      setSending: (request, isQueued) => set({ sending: { request, isQueued } }),
      revealCode: (path, line, range) =>
        set({
          reveal: { path, line, range, nonce: (get().reveal?.nonce ?? 0) + 1 },
          isCodeCovered: false,
          ...withoutDebugger(),
          ...ask('code'),
        }),
      showPlace: (path, line) =>
        set({
          reveal: { path, line, range: undefined, nonce: (get().reveal?.nonce ?? 0) + 1, isQuiet: true },
          layout: 'write',
        }),
      chooseCheck: (chosenCheck) => set({ chosenCheck }),
      askForHelp: (check, step) => set({ help: { ...get().help, [check]: step }, chosenCheck: check }),
      compare: (comparison) =>
        set(
          comparison
            ? { comparison, ...withoutDebugger(), isCodeCovered: false, ...ask('code'), isLabRaised: false }
            : { comparison },
        ),
      showBeside: (beside) => set({ beside, ...ask('code') }),
      debug: (seq, at) => set(withDebugger({ seq, ...(at && { at }) }, get().debugging?.returnTo)),
      debugCheck(target, show) {
        const panel = get().debugging?.returnTo ?? get().panel
        show()
        set(withDebugger(target, panel))
      },
      // The failure is in its panel again, so the bar below the code need not repeat it.
      closeDebugger: () =>
        set({ ...withoutDebugger(), ...(get().debugging?.returnTo === 'checks' && { isLabRaised: true }) }),
      showSidebar: (sidebar) => set({ sidebar, isCodeCovered: true, ...ask('code') }),
      closeSidebar: () => set({ sidebar: 'files', isCodeCovered: false }),
      uncoverCode: () => set({ isCodeCovered: false }),
    }
  })
}
