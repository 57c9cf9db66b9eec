/**
 * What screens use of an open lab.
 *
 *     const status = useRun((run) => run.status)          // re-renders only when it changes
 *     const version = useDisplayedLog((log) => log.version)     // subscribe to the log: `events` itself never changes identity
 *     const { run, ui } = useLessonStores()               // in handlers: run.getState().start()
 */
export * from './react.tsx'
export { countPastEvents, commonPrefixLength, pastMoment } from './run/time-travel.ts'
export type { AbandonedRun } from './run/abandoned-run.ts'
export type { Enlargeable, LogSource, Sheet, UiState } from './ui.ts'
export { resolveRuntimeChoice, type RuntimeChoice } from './runtime-choice.ts'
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
export { CookieJar } from './browse/cookies.ts'
export { canEdit } from './workspace.ts'
export type { Loss, SaveState, WorkspaceState } from './workspace.ts'
export type { ExperimentsState, ExperimentsStore } from './experiments.ts'
export { canShare } from './shared-moment.ts'
export type { FolderConflict, LessonStores, OpenFolder, SharedRunView, SharedState } from './lesson-stores.ts'
export { isOwnProject } from './lesson-stores.ts'
export type { ReplayStatus } from './replay.ts'
export { CHECKS_BROKEN, logKey } from './checks.ts'
export {
  createProblemReader,
  serviceFailures,
  buildProblemMarkers,
  resolveWorkspacePath,
  type ServiceFailure,
  type Marker,
} from './problems.ts'
export { presentServices, withPods } from './cluster/with-pods.ts'
