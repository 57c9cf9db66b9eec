import type { DebugTarget } from '../../../../contract/debug-target.ts'
import type { Bug } from '../../../../contract/defence.ts'
import type { LabEvent } from '../../../shared/stores/contract.ts'
import type { LessonStores } from '../../../lab/stores/lesson-stores.ts'
import type { DefenceLab } from './lab.ts'
import type { LessonApp } from '../../../lesson/stores/ports.ts'

/** [DF14] Opens the lab's proof as a shared run, which is apart from the learner's own work, and then debugs it. */
export async function openProof(app: Pick<LessonApp, 'openLesson'>, lab: DefenceLab, bug: Bug): Promise<LessonStores> {
  const stores = await app.openLesson(lab.lesson, await lab.linkToProof(bug))
  const stop = stores.shared!.store.subscribe(({ arrival }) => {
    if (arrival.kind === 'playing') return
    stop()
    const { seq, at } = findMistake(stores.run.getState().events, bug)
    stores.workspace.getState().show(bug.change.file)
    stores.ui.getState().debug(seq, at)
  })
  return stores
}

/** The last time that the mistake's line ran. If it never did, the debugger begins at the proof's last request. */
function findMistake(events: readonly LabEvent[], { change: { file }, line }: Bug): DebugTarget {
  const end = events.at(-1)
  const { seq = 0 } =
    events.findLast((event) => event.kind === 'http.request' && event.request !== undefined) ?? end ?? {}
  return { seq, ...(end && { at: { process: '', file, line, t: end.t } }) }
}
