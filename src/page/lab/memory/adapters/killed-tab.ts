/**
 * [K26] Finds out whether the browser has killed a tab. A tab that runs a sandbox leaves marks, and removes them when it
 * ends in any ordinary way. While it lives it holds a lock, which the browser releases however the tab ends.
 *
 * - One mark is in sessionStorage, where the same tab finds it after a reload.
 * - The other is in localStorage, for a learner who opens a new tab instead. It exists only while the tab is in view,
 *   and soon expires: a phone ends hidden pages without notice, and so does a computer that is switched off.
 *
 * The marks ignore the seal of an erasure, or a tab that restarts after one would seem to have been killed.
 */
import { toHex } from '../../../../lib/bytes.ts'
import { parseJson } from '../../../../lib/parse-json.ts'
import { setMemoryShortage, TAB_KEY } from '../stores/out-of-memory.ts'
import { tryUnsealed } from '../../../shared/stores/storage/storage.ts'

/** In milliseconds. */
const RENEWED_EVERY = 30_000
const EXPIRES_AFTER = 180_000

const lockOf = (id: string): string => `${TAB_KEY} ${id}`
const sessionMark = (): string | null => tryUnsealed(() => sessionStorage.getItem(TAB_KEY)) ?? null
const sharedMark = () =>
  parseJson(tryUnsealed((storage) => storage.getItem(TAB_KEY)) ?? '') as { id?: string; at?: number } | null | undefined

function removeSharedMark(id: string | null | undefined): void {
  if (sharedMark()?.id === id) tryUnsealed((storage) => storage.removeItem(TAB_KEY))
}

/** Null on a page without locks, such as one that is served over plain HTTP. */
const heldLocks = async (): Promise<(string | undefined)[] | null> =>
  (await navigator.locks?.query().catch(() => null))?.held?.map(({ name }) => name) ?? null

const wasReloaded = (): boolean =>
  (performance.getEntriesByType('navigation')[0] as PerformanceNavigationTiming | undefined)?.type === 'reload'

async function examineMarks(): Promise<void> {
  const [own, other] = [sessionMark(), sharedMark()]
  const held = await heldLocks()
  const isAlive = (id: string): boolean => held?.includes(lockOf(id)) ?? false
  // A duplicated or restored tab inherits the mark, but has not been reloaded.
  if (own !== null && !isAlive(own)) {
    if ((document as { wasDiscarded?: boolean }).wasDiscarded) setMemoryShortage('discarded')
    else if (wasReloaded()) setMemoryShortage('tab')
  }
  tryUnsealed(() => sessionStorage.removeItem(TAB_KEY))
  // The other tab may have closed while the locks were listed.
  if (other?.id === undefined || held === null || isAlive(other.id) || sharedMark()?.id !== other.id) return
  if (Date.now() - (other.at ?? 0) < EXPIRES_AFTER) setMemoryShortage('tab')
  removeSharedMark(other.id)
}

let examined: Promise<void> | undefined
export const findKilledTab = (): Promise<void> => (examined ??= examineMarks())

/** Marks this tab until its page is left. */
function markTab(): void {
  const id = toHex(crypto.getRandomValues(new Uint8Array(12)))
  const left = new AbortController()
  const { signal } = left
  const renew = (): void => {
    if (document.hidden) removeSharedMark(id)
    else tryUnsealed((storage) => storage.setItem(TAB_KEY, JSON.stringify({ id, at: Date.now() })))
  }
  const mark = (): Promise<void> =>
    new Promise((release) => {
      if (signal.aborted) return release()
      tryUnsealed(() => sessionStorage.setItem(TAB_KEY, id))
      renew()
      const timer = setInterval(renew, RENEWED_EVERY)
      document.addEventListener('visibilitychange', renew, { signal })
      signal.addEventListener('abort', () => {
        clearInterval(timer)
        tryUnsealed(() => sessionStorage.removeItem(TAB_KEY))
        removeSharedMark(id)
        release()
      })
    })
  addEventListener('pagehide', () => left.abort(), { once: true })
  void (navigator.locks?.request(lockOf(id), mark).catch(mark) ?? mark())
}

let watching: Promise<void> | undefined

/** Resolves once it is known whether an earlier tab was killed. */
export const watchTab = (): Promise<void> =>
  (watching ??= findKilledTab().then(() => {
    markTab()
    // The Back button may bring the page back as it was left.
    window.addEventListener('pageshow', ({ persisted }) => persisted && markTab())
  }))
