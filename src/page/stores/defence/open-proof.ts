import type { DebugTarget } from '../../../contract/debug-target.ts'
import type { Bug } from '../../../contract/defence.ts'
import { serviceOf } from '../../../course/review/summarise-effects.ts'
import type { Lab, LabEvent } from '../contract.ts'
import type { LessonStores } from '../lesson-stores.ts'
import type { AppStores } from '../stores.ts'
import type { DefenceLab } from './lab.ts'

/** [DF14] Opens the lab's proof as a shared run, which is apart from the learner's own work, and then debugs it. */
export async function openProof(app: Pick<AppStores, 'openLesson'>, lab: DefenceLab, bug: Bug): Promise<LessonStores> {
  const stores = await app.openLesson(lab.lesson, await lab.linkToProof(bug))
  const stop = stores.shared!.store.subscribe(({ arrival }) => {
    if (arrival.kind === 'playing') return
    stop()
    const { events, lab: services } = stores.run.getState()
    const { seq, at } = findMistake(events, services!, bug)
    stores.workspace.getState().show(bug.change.file)
    stores.ui.getState().debug(seq, at)
  })
  return stores
}

/** The last time that the mistake's line ran. If it never did, the debugger begins at the proof's last request. */
function findMistake(events: readonly LabEvent[], { services }: Lab, { change: { file }, line }: Bug): DebugTarget {
  const end = events.at(-1)
  const { seq = 0 } =
    events.findLast((event) => event.kind === 'http.request' && event.request !== undefined) ?? end ?? {}
  const owners = services.filter(({ context }) => context === '' || file.startsWith(`${context}/`))
  const isOwner = (process = '') => owners.some(({ name }) => name === process || name === serviceOf(process))
  const process = events
    .map((event) => (event.kind === 'http.request' ? event.to : event.process))
    .findLast((name) => isOwner(name))
  return { seq, ...(process && end && { at: { process, file, line, t: end.t } }) }
}
