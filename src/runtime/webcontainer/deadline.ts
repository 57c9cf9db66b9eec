/** Seconds after which work counts as failed. No call of the package has a limit of its own. */
export const SHORT = 60
export const LONG = 240
/** Python takes a few seconds, but much longer if it has to make a snapshot for this browser. */
export const PYTHON = 120
/** Enough for a download at half a megabit per second. */
export const DOWNLOAD = 1800

export function within<T>(seconds: number, work: Promise<T>, failure: () => Error): Promise<T> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(failure()), seconds * 1000)
    work.then(resolve, reject).finally(() => clearTimeout(timer))
  })
}
