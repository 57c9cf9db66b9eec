/** Waits for `work` until the time `until` of `performance.now()`. Returns null if it has not ended by then. */
export async function awaitUntilDeadline<T>(until: number, work: Promise<T>): Promise<{ value: T } | null> {
  let timer: NodeJS.Timeout | undefined
  const late = new Promise<null>((resolve) => {
    // A longer delay would make the timer fire at once.
    timer = setTimeout(resolve, Math.min(Math.max(0, until - performance.now()), 2 ** 31 - 1), null)
  })
  try {
    return await Promise.race([work.then((value) => ({ value })), late])
  } finally {
    clearTimeout(timer)
  }
}
