/**
 * How long (ms) a benchmark waits for anything before it gives up. The limit only ends a run that hangs: a slow machine
 * must produce a poor figure, not an error.
 */
export const PATIENCE_MS = 1_800_000
