import { parseJson } from '../../../lib/parse-json.ts'
import { tryUnsealed } from '../../shared/stores/storage/storage.ts'
import type { Session } from '../../shared/stores/school/client.ts'
import { shortHash } from '../platform/adapters/short-hash.ts'

export const SESSION_KEY = 'faultline:school-session'
/** A digest of the shared computer's present session. Each tab has its own copy of that, which ends with this key. */
const SHARED_KEY = 'faultline:shared-sign-in'
const NO_DIGEST = shortHash('')

/** `isMarked`: the browser had room for the digest. It is false too if a lasting session had to stay in its tab. */
type Stored = Session & { isMarked?: boolean }

function readFrom(storage: () => Storage): Stored | null {
  const stored = parseJson(tryUnsealed(() => storage().getItem(SESSION_KEY)) ?? 'null') as Partial<Stored> | null
  return typeof stored?.token === 'string' && Array.isArray(stored.account?.classes) ? (stored as Stored) : null
}

const sharedDigest = (): string => tryUnsealed((storage) => storage.getItem(SHARED_KEY)) ?? NO_DIGEST

/** Replacing the key needs no room, so that a shared session ends in all tabs even if the storage is full by then. */
export function reserveSharedKey(): void {
  if (!hasSharedSession()) tryUnsealed((storage) => storage.setItem(SHARED_KEY, NO_DIGEST))
}

/** Whether this tab's session is unknown to the others, because the storage was full. */
export const hasUnmarkedSession = (): boolean => readFrom(() => sessionStorage)?.isMarked === false

/** Whether somebody has signed in to this browser as to a shared computer, and has not signed out. */
export const hasSharedSession = (): boolean => sharedDigest() !== NO_DIGEST

export const isSharedSession = ({ token }: Session): boolean => sharedDigest() === shortHash(token)

/** Forgets all that this tab has kept of somebody who has signed out in another. */
export const clearTab = (): void => tryUnsealed(() => sessionStorage.clear())

export function readSession(): Session | null {
  const ofTab = readFrom(() => sessionStorage)
  if (ofTab?.isMarked && !isSharedSession(ofTab)) clearTab()
  else if (ofTab !== null) return ofTab
  return readFrom(() => localStorage)
}

/** [SC73] A session on a shared computer ends with its last tab, and leaves a lasting one of the browser alone. */
export function writeSession(session: Session | null): void {
  tryUnsealed((ofBrowser) => {
    if (session?.isShared) {
      const isMarked = tryUnsealed(() => ofBrowser.setItem(SHARED_KEY, shortHash(session.token)) ?? true) ?? false
      return sessionStorage.setItem(SESSION_KEY, JSON.stringify({ ...session, isMarked }))
    }
    const ofTab = readFrom(() => sessionStorage)
    sessionStorage.removeItem(SESSION_KEY)
    if (session === null) return ofBrowser.removeItem(ofTab?.isShared ? SHARED_KEY : SESSION_KEY)
    // If the browser has no room, the person is signed in for this tab alone.
    if (!tryUnsealed(() => ofBrowser.setItem(SESSION_KEY, JSON.stringify(session)) ?? true))
      sessionStorage.setItem(SESSION_KEY, JSON.stringify({ ...session, isMarked: false }))
  })
}
