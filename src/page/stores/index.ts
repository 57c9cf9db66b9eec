/**
 * The stores' public face. Panels and pages use the hooks; src/page/app/composition-root.ts makes the stores.
 *
 *     const status = useRun((run) => run.status)          // re-renders only when it changes
 *     const version = useDisplayedLog((log) => log.version)     // subscribe to the log: `events` itself never changes identity
 *     const { run, ui } = useLessonStores()               // in handlers: run.getState().start()
 */
export * from './react.tsx'
export { createStores, type AppStores } from './stores.ts'
export type { PlatformState, PlatformStore } from './learning-platform.ts'
export type {
  ComposeWords,
  ExperimentTools,
  Fallback,
  FolderPicker,
  LastFolder,
  LessonProgress,
  StorePorts,
  Timers,
  WatchedRun,
} from './ports.ts'
export type {
  Draft,
  DraftStorage,
  FolderJournal,
  Journal,
  JournalContent,
  Step,
  TabChannel,
  TabMessage,
  UnwrittenEdits,
} from './persist/types.ts'
export { PANELS, PANEL_KEYS, PANEL_TITLES, type PanelId } from './contract.ts'
export { countPastEvents, commonPrefixLength, pastMoment } from './run/time-travel.ts'
export type { AbandonedRun } from './run/abandoned-run.ts'
export { type Enlargeable, type LogSource, type Sheet, type UiState } from './ui.ts'
export { resolveRuntimeChoice, type RuntimeChoice } from './runtime-choice.ts'

export type { BlockedReload } from '../../lab/reload/reload-plan.ts'
export { getLayoutLab, isLive, isSkipping, isStarting, type RunState, type Speed } from './run/state.ts'
export {
  fetchBuffered,
  getHeaderValue,
  sendLabRequest as sendIntoLab,
  type LabRequest,
  type BufferedResponse,
} from './browse/http.ts'
export { openWebSocket, type LabWebSocket } from './browse/websocket.ts'
export type { Dial } from './browse/sockets.ts'
export { findNestedProjects } from './folder/nested-projects.ts'
export { CookieJar } from './browse/cookies.ts'
export { listLessonCorrections, type Correction } from './lesson-corrections.ts'
export { canEdit } from './workspace.ts'
export type { Loss, SaveState, WorkspaceState } from './workspace.ts'
export type { ExperimentsState, ExperimentsStore } from './experiments.ts'
export { canShare } from './shared-moment.ts'
export { FOLDER_LINK_ID, HOSTED_LESSON_ID } from './reserved-lesson-ids.ts'
export type { FolderConflict, LessonStores, OpenFolder, SharedRunView, SharedState } from './lesson-stores.ts'
export type { NewProject, OpenProject, Project, ProjectCard, Projects, ProjectStorage } from './playground/types.ts'
export type { ImportedProject, ImportSource } from './playground/import.ts'
export { isOwnProject } from './lesson-stores.ts'
export type { ReplayStatus } from './replay.ts'
export type { TerminalLine, TerminalStore } from './terminal/terminal.ts'
export { CHECKS_BROKEN, logKey } from './checks.ts'

export {
  checksUnderWay,
  describeEarlyFailures,
  hasFailed,
  summariseChecks,
  type CheckSummary,
  type CheckUnderWay,
} from './check-summary.ts'
export { passedEarlier } from './passed-earlier.ts'
export { finishedWith, hasPassed, isComplete } from './progress.ts'
export type { RestoreResult } from './backup/types.ts'
export type { Settings, Theme } from './settings.ts'
export { listProcessNames } from './contract.ts'
export {
  createProblemReader,
  serviceFailures,
  buildProblemMarkers,
  resolveWorkspacePath,
  type ServiceFailure,
  type Marker,
} from './problems.ts'
export { presentServices, withPods } from './cluster/with-pods.ts'
