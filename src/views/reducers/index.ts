export * from './reducer.ts'
export * from './binary-search.ts'
export * from './point-of-no-return.ts'
export * from './units.ts'
export { responseText, statusText } from './response-status.ts'
export * from './describe.ts'
export * from './fault-text.ts'
export * from './traffic.ts'
export * from './topology.ts'
export * from './topology-view.ts'
export type { ClusterView, PodView } from './pods.ts'
export type { Attempt } from './connection-attempts.ts'
export * from './exchanges.ts'
export { exchangesAt, type ExchangeLookup } from './exchanges-at.ts'
export { firstDifference, type Difference } from './first-difference.ts'
export * from './logs.ts'
export { parseLogFields, LEVELS, type Field, type Level } from './log-line.ts'
export { hasTerm, readLogFilter, toggleFilterTerm } from './log-filter.ts'
export { growingHistogram, HISTOGRAM_LEVELS, type Histogram } from './log-histogram.ts'
export { createEntryMatcher, findEntryRequest } from './log-requests.ts'
export * from './growing-filter.ts'
export * from './problems.ts'
export { extractExceptionLine, findResponseTraceback } from './response-traceback.ts'
export { exceptions, type ExceptionsView } from './exceptions.ts'
export * from './timeline.ts'
export * from './timeline-view.ts'
export { LANES } from './request-lanes.ts'
export * from './buckets.ts'
export { faultHits } from './fault-hits.ts'
export * from './faults.ts'
export { alerts, alertStateAt, type AlertView } from './alerts.ts'
export { countsAt, functions, type EnvironmentState, type FleetCounts, type FunctionsView } from './functions.ts'
export { hasBus, hasDatabase } from './has-events.ts'
export {
  databases,
  listSlowestStatements,
  listWaitingSessions,
  type QueryView,
  type ServerView,
  type SessionView,
} from './database.ts'
export { databaseWrites } from './database-writes.ts'
export { bus } from './bus/bus.ts'
export { isUnsettled } from './bus/consumers.ts'
export { computeLag, valueAt } from './bus/lanes.ts'
export type * from './bus/model.ts'
export { metConditions } from './step-conditions.ts'
export { traces } from './traces/traces.ts'
export { isOver, outcomeAt, type Span, type TracesView } from './traces/model.ts'
export {
  listChildSpans,
  criticalPath,
  lockWait,
  ownWork,
  wholeExtent,
  workedUntil,
  type PathSegment,
  type Stretch,
} from './traces/span-timing.ts'
export { findHoldingFault, isActiveAt } from './traces/holding-fault.ts'
export { explainRootCause } from './traces/root-cause.ts'
export { fingerprintStatement } from './traces/statement-summary.ts'
export type { SentencePart } from './traces/sentence-part.ts'
export { readFilter } from './traces/filter.ts'
export { classifyDrift, DRIFT, DRIFT_VALUES, computePsi, type DriftBand } from './models/drift.ts'
export { buildModelViews, type ModelView, type VersionView } from './models/models.ts'
export { buildRowCells, rowsKept, type Cell } from './models/cells.ts'
export { modelRuns } from './models/runs.ts'
export { getTruthReducer } from './models/ground-truth.ts'
export {
  driftAt,
  computeVersionStats,
  hasClasses,
  computeModelOutcomes,
  computeVersionShares,
  listDriftFields,
  windowEnds,
} from './models/series.ts'
