import { INTERRUPTED } from './errors.ts'

/**
 * Calls `act` on Ctrl-C (or SIGTERM) while a command works, then exits with 130. A second signal exits at once. Returns
 * a function that removes the handler.
 */
export function onInterrupt(act: () => void | Promise<void>): () => void {
  let asked = false
  const handler = (): void => {
    if (asked) process.exit(INTERRUPTED)
    asked = true
    void Promise.resolve(act()).finally(() => process.exit(INTERRUPTED))
  }
  const signals = ['SIGINT', 'SIGTERM'] as const
  for (const signal of signals) process.on(signal, handler)
  return () => {
    for (const signal of signals) process.off(signal, handler)
  }
}

/** Resolves on the first Ctrl-C (or SIGTERM, or when the terminal closes). A second one exits at once. */
export function untilInterrupted(): Promise<void> {
  return new Promise((resolve) => {
    let asked = false
    const handler = (signal: NodeJS.Signals): void => {
      // A hang-up can arrive twice: from the terminal, and from the launcher.
      if (asked && signal !== 'SIGHUP') process.exit(INTERRUPTED)
      asked = true
      resolve()
    }
    for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, handler)
  })
}
