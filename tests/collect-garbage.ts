import { setImmediate } from 'node:timers/promises'
import { collectGarbage as collectNow } from '../src/node/sandbox/garbage-collection.ts'

/** Collects all garbage. It waits first, because a WeakRef keeps its target until the end of the current task. */
export async function collectGarbage(): Promise<void> {
  await setImmediate()
  collectNow()
}
