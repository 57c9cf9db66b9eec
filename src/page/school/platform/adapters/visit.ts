import type { Verb } from './statement.ts'

/**
 * The state of a cmi5 visit, kept by its tab. After a reload, the platform gives the page no second token and accepts
 * no statement twice.
 */
export interface Visit {
  token: string
  /** ms since 1970 */
  began: number
  said: Verb[]
}

export interface VisitStorage {
  read(): Visit | null
  write(visit: Visit): void
}

const KEY = 'faultline:cmi5-visit'

/**
 * Stores the visit for this tab. `name` is the visit's own address for its token. If storage is blocked, even accessing
 * it throws; a reloaded page then reports that it got no token.
 */
export const createVisitStorage = (name: string, storage: () => Storage): VisitStorage => ({
  read() {
    try {
      const kept = JSON.parse(storage().getItem(KEY) ?? 'null') as { name: string; visit: Visit } | null
      return kept?.name === name ? kept.visit : null
    } catch {
      return null
    }
  },
  write(visit) {
    try {
      storage().setItem(KEY, JSON.stringify({ name, visit }))
    } catch {
      /* Storage is blocked. */
    }
  },
})
