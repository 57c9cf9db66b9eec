import type { Change } from '../../contract/defence.ts'
import type { Lesson } from '../../contract/lesson.ts'
import type { OutsideWorld } from '../../contract/outside-world.ts'
import type { RunRequest } from '../../contract/run.ts'
import type { SpareEngine } from '../../contract/runtime.ts'

/** What a defence is about, and where it runs. */
export interface Subject {
  lesson: Pick<Lesson, 'start' | 'milestone' | 'checks' | 'requests' | 'faults'>
  /** The learner's passing project, on the lesson's first seed. */
  run: RunRequest
  runtime: SpareEngine
  world?: OutsideWorld | undefined
  signal?: AbortSignal | undefined
}

let lastId = 0

/** A change affects only Python files, so the lab stays the same. */
export function runWith({ run, signal }: Subject, change?: Change): RunRequest {
  signal?.throwIfAborted()
  return {
    ...run,
    runId: `defence-${++lastId}`,
    files: { ...run.files, ...(change && { [change.file]: change.source }) },
  }
}
