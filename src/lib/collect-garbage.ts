/** More than any browser gives a single buffer, and less than V8 rejects without trying. */
const TOO_LARGE = 2 ** 34

/**
 * Frees this thread's garbage now. Browsers have no function for this, and may take minutes to collect a thread that
 * allocates little. But V8 collects all garbage before it refuses an allocation. Other engines just refuse.
 */
export function collectGarbage(): void {
  try {
    void new ArrayBuffer(TOO_LARGE)
  } catch {
    // The refusal is expected.
  }
}
