import type { ControlPlane } from '../../contract/cluster.ts'
import type { EngineMessage } from '../../contract/runtime.ts'

/**
 * The functions of the thread in which the engine runs. Times are real milliseconds. They only pace a run, which never
 * sees them.
 */
export interface EngineHost {
  post(message: EngineMessage): void
  /** Lets the thread handle messages. */
  turn(): Promise<void>
  /** Resolves after `ms`, or as soon as `wake` of the returned handle is called. */
  sleep(ms: number): { done: Promise<void>; wake(): void }
  /** Returns Kubernetes. It is called only for a lab with a cluster. */
  controlPlane(): Promise<ControlPlane>
  /** Milliseconds between two clock messages while nothing happens. By default as often as a page draws. */
  frame?: number
}
