/**
 * What screens use of an open lab.
 *
 *     const status = useRun((run) => run.status)          // re-renders only when it changes
 *     const version = useDisplayedLog((log) => log.version)     // subscribe to the log: `events` itself never changes identity
 *     const { run, ui } = useLessonStores()               // in handlers: run.getState().start()
 */
export * from './hooks.tsx'
export { countPastEvents, commonPrefixLength, pastMoment } from './stores/run/time-travel.ts'
export type { AbandonedRun } from './stores/run/abandoned-run.ts'
export type { Enlargeable, LogSource, Sheet, UiState } from './stores/ui.ts'
export { resolveRuntimeChoice, type RuntimeChoice } from './stores/runtime-choice.ts'
export { getLayoutLab, isLive, isSkipping, isStarting, type RunState, type Speed } from './stores/run/state.ts'
export { fetchBuffered, getHeaderValue, sendLabRequest as sendIntoLab } from './stores/browse/http.ts'
export type { LabRequest, BufferedResponse } from './stores/browse/http.ts'
export { openWebSocket, type LabWebSocket } from './stores/browse/websocket.ts'
export type { Dial } from './stores/browse/sockets.ts'
export { CookieJar } from './stores/browse/cookies.ts'
export { canEdit } from './stores/workspace.ts'
export type { Loss, SaveState, WorkspaceState } from './stores/workspace.ts'
export type { ExperimentsState, ExperimentsStore } from './stores/experiments.ts'
export { canShare } from './stores/shared-moment.ts'
export type { FolderConflict, LessonStores, OpenFolder, SharedRunView, SharedState } from './stores/lesson-stores.ts'
export { isDeployed, isOwnProject } from './stores/lesson-stores.ts'
export type { ReplayStatus } from './stores/replay.ts'
export { CHECKS_BROKEN, logKey } from './stores/checks.ts'
export { createProblemReader, serviceFailures, buildProblemMarkers, resolveWorkspacePath } from './stores/problems.ts'
export type { ServiceFailure, Marker } from './stores/problems.ts'
export { presentServices, withPods } from './stores/cluster/with-pods.ts'
