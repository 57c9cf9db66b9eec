import type { Logger } from 'pino'

/**
 * Does a chore every `ms`, unless the last turn is still running. A failure is logged, and the next turn tries
 * again. Returns a function that stops, and waits for a turn that has begun.
 */
export function startPeriodicTask(
  ms: number,
  log: Logger,
  name: string,
  chore: () => Promise<unknown>,
): () => Promise<void> {
  let turn: Promise<unknown> | undefined
  const timer = setInterval(() => {
    turn ??= chore()
      .catch((err: unknown) => log.error({ err }, `${name} failed`))
      .finally(() => (turn = undefined))
  }, ms).unref()
  return async () => {
    clearInterval(timer)
    await turn
  }
}
