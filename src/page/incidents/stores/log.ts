import type { ActivityStorage } from '../../shared/stores/ports.ts'
import { LOG } from './invitation.ts'
import { logEntrySchema, postMortemSchema, type LogEntry, type PostMortem } from './schemas.ts'

/** A replay is most of a post-mortem's size, and the browser's storage is small. So only the latest keep theirs. */
const REPLAYS = 25

const nameOf = (id: string): string => `post-mortem:${id}`

/** [IP5] The incidents that the learner has closed, latest first. A damaged entry does not affect the others. */
export const readLog = (storage: ActivityStorage): LogEntry[] =>
  [storage.read(LOG)]
    .flat()
    .flatMap((entry) => logEntrySchema.safeParse(entry).data ?? [])
    .sort((a, b) => b.ended - a.ended)

export const readPostMortem = (storage: ActivityStorage, id: string): PostMortem | undefined =>
  postMortemSchema.safeParse(storage.read(nameOf(id))).data

export const readPostMortems = (storage: ActivityStorage): PostMortem[] =>
  readLog(storage).flatMap(({ id }) => readPostMortem(storage, id) ?? [])

/** Adds a post-mortem to the log, or replaces it there. Returns false if it has to wait for room in the browser. */
export function keepPostMortem(storage: ActivityStorage, postMortem: PostMortem): boolean {
  const others = readLog(storage).filter(({ id }) => id !== postMortem.id)
  const isStored = [
    storage.write(nameOf(postMortem.id), postMortem, true),
    storage.write(LOG, [logEntrySchema.parse(postMortem), ...others], true),
  ].every(Boolean)
  const old = readPostMortem(storage, readLog(storage)[REPLAYS]?.id ?? '')
  if (old?.replay) storage.write(nameOf(old.id), { ...old, replay: '' })
  return isStored
}

/** [IP8] Undefined before the first incident is closed. */
export function countIncidents(storage: ActivityStorage): { closed: number; resolved: number } | undefined {
  const log = readLog(storage)
  return log.length > 0
    ? { closed: log.length, resolved: log.filter(({ isResolved }) => isResolved).length }
    : undefined
}
