import type { LessonPorts } from '../../lesson/stores/ports.ts'

/** The latest checkpoint of each sitting: a head that describes it, and named parts. Each call may reject. */
export interface CheckpointStorage {
  put(sitting: string, name: string, part: Blob): Promise<void>
  /** Atomically replaces the head and removes all parts except `names`. Rejects if one of those is missing. */
  commit(sitting: string, head: unknown, names: string[]): Promise<void>
  read(sitting: string): Promise<{ head: unknown; parts: Map<string, Blob> } | null>
  remove(sitting: string): Promise<void>
}

export interface SittingPorts extends LessonPorts {
  /** Where sittings keep their checkpoints. Loaded when first used. */
  checkpoints?(): Promise<CheckpointStorage>
}
