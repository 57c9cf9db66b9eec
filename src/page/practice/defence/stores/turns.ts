import type { SpareEngine } from '../../../../contract/runtime.ts'

interface Turns {
  urgently<T>(this: void, work: () => Promise<T>): Promise<T>
  /** The engine for work in the background. It begins no task while urgent work is going on, or after `signal`. */
  patient(this: void, signal: AbortSignal): SpareEngine
}

/** [DF11] Shares an engine between work that somebody waits for and work in the background. */
export function takeTurns(engine: SpareEngine): Turns {
  const urgent = new Set<Promise<unknown>>()
  async function afterUrgent<T>(signal: AbortSignal, task: () => Promise<T>): Promise<T> {
    while (urgent.size > 0) await Promise.allSettled(urgent)
    signal.throwIfAborted()
    return task()
  }
  return {
    urgently(work) {
      const working = work().finally(() => urgent.delete(working))
      urgent.add(working)
      return working
    },
    patient: (signal) => ({
      check: (...given) => afterUrgent(signal, () => engine.check(...given)),
      exec: (...given) => afterUrgent(signal, () => engine.exec(...given)),
    }),
  }
}
