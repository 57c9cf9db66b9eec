import type { Subject } from '../../checks/defence/subject.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { loadWorld } from '../../course/lesson/load.ts'
import { readSubmission } from '../../grading/intake/read-submission.ts'
import { runnableLesson } from '../../node/find-lessons.ts'
import { onInterrupt } from '../../node/interrupt.ts'
import { createProcessRuntime } from '../../node/sandbox/index.ts'
import { runRequest } from '../../runtime/run-request.ts'
import { readLessonProject } from './lesson-project.ts'

/** Calls `use` with a learner's project in a sandbox of its own, and with the id of its lesson. */
export async function withSubject<T>(
  { dir, lesson: name, purpose }: { dir: string; lesson: string; purpose: 'defence' | 'incidents' },
  use: (subject: Subject, lessonId: string) => Promise<T>,
): Promise<T> {
  const loaded = await runnableLesson(name)
  if (loaded.lesson.sitting)
    throw new UsageError(`${name} is a drill or an exam, which has no ${purpose}. Pass a lesson.`)
  const { lesson, files, lab } = await readLessonProject(loaded, dir, await readSubmission(dir))
  const world = (await loadWorld(loaded.folder)) ?? undefined
  const runtime = createProcessRuntime()
  const release = onInterrupt(() => runtime.dispose())
  try {
    return await use(
      { lesson, run: runRequest(files, lab, lesson.seeds[0]!, lesson.machinesDiffer), runtime, world },
      lesson.id,
    )
  } finally {
    release()
    runtime.dispose()
  }
}
