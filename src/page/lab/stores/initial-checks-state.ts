/** The state of the checks before the first run. The first page needs it without the store that runs them. */
export const INITIAL_CHECKS_STATE = {
  status: 'idle',
  expected: null,
  planned: [],
  results: [],
  step: null,
  verdict: null,
  failure: null,
  stale: false,
  putBack: [],
  request: null,
  logs: new Map<string, never>(),
  pointsOfNoReturn: new Map<string, never>(),
  locating: null,
} as const
