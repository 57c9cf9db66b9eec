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
  const isStored = [
    storage.write(nameOf(postMortem.id), postMortem, true),
    storage.write(LOG, logWith(storage, postMortem), true),
  ].every(Boolean)
  dropOldReplay(storage)
  return isStored
}

/** [IP9] Adds a new post-mortem to the log. Returns false, and stores nothing, if the browser has no room. */
export function addPostMortem(storage: ActivityStorage, postMortem: PostMortem): boolean {
  const name = nameOf(postMortem.id)
  if (!storage.write(name, postMortem)) return false
  const isLogged = storage.write(LOG, logWith(storage, postMortem))
  if (isLogged) dropOldReplay(storage)
  else storage.write(name, null)
  return isLogged
}

const logWith = (storage: ActivityStorage, postMortem: PostMortem): LogEntry[] => [
  logEntrySchema.parse(postMortem),
  ...readLog(storage).filter(({ id }) => id !== postMortem.id),
]

function dropOldReplay(storage: ActivityStorage): void {
  const old = readPostMortem(storage, readLog(storage)[REPLAYS]?.id ?? '')
  if (old?.replay) storage.write(nameOf(old.id), { ...old, replay: '' })
}

/** [IP8] Undefined before the first incident is closed. */
export function countIncidents(storage: ActivityStorage): { closed: number; resolved: number } | undefined {
  const log = readLog(storage)
  return log.length > 0
    ? { closed: log.length, resolved: log.filter(({ isResolved }) => isResolved).length }
    : undefined
}
