import { isInForeignFrame, isWebKit } from './environment.ts'
import { tryWebStorage } from './storage.ts'

/**
 * [K16] What may make the browser delete this site's data.
 *
 * - `persistent`: nothing but the learner. The browser has granted `navigator.storage.persist()`.
 * - `best-effort`: lack of disk space.
 * - `inactivity`: WebKit's tracking prevention (https://webkit.org/tracking-prevention/). It grants persistence only to
 *   sites that are exempt from that anyway, such as those on the Home Screen.
 * - `frame`: a frame of another site has storage of its own, which WebKit does not write to disk. Neither WebKit nor
 *   Chromium grants it persistence.
 * - `blocked`: nothing is stored in the first place.
 *
 * A private window is missing from the list because browsers deliberately hide it from pages.
 */
export type StorageRisk = 'persistent' | 'best-effort' | 'inactivity' | 'frame' | 'blocked'

export interface StorageState {
  risk: StorageRisk
  /** The risk in a sentence for the learner, and its details. */
  title: string
  text: string
  /** In bytes, including the cached sandbox; null if the browser does not say. */
  usage: number | null
  quota: number | null
}

const WORDS: Record<StorageRisk, Pick<StorageState, 'title' | 'text'>> = {
  persistent: {
    title: 'This browser has agreed to keep your work.',
    text: 'Your work is lost only if you clear the site’s data, or if this is a private window and you close it.',
  },
  'best-effort': {
    title: 'This browser has not promised to keep your work.',
    text: 'The browser may delete your work when the disk is nearly full, or when you close a private window.',
  },
  inactivity: {
    title: 'This browser may delete your work after seven days without a visit.',
    text: 'Safari does that, as do other browsers on an iPhone or iPad. Closing a private window also deletes your work.',
  },
  frame: {
    title: 'Your work may be deleted when you quit the browser.',
    text: 'This page is shown inside another site, so its data is stored separately. Safari keeps it only briefly.',
  },
  blocked: {
    title: 'This browser’s storage for this site is full or blocked.',
    text: 'Some of your work may be lost when this tab closes.',
  },
}

const PROBE = 'faultline:probe'

function canWrite(storage: Storage): boolean {
  storage.setItem(PROBE, ' '.repeat(1024))
  storage.removeItem(PROBE)
  return true
}

/** `navigator.storage` is missing on a page that is served over plain HTTP. */
async function riskNow(): Promise<StorageRisk> {
  if (tryWebStorage(canWrite) !== true) return 'blocked'
  if (await navigator.storage?.persisted?.().catch(() => false)) return 'persistent'
  return isInForeignFrame() ? 'frame' : isWebKit() ? 'inactivity' : 'best-effort'
}

/** Describes how safe the learner's work is in this browser. It never prompts, and never rejects. */
export async function describeStorage(): Promise<StorageState> {
  const [risk, estimate] = await Promise.all([riskNow(), navigator.storage?.estimate?.().catch(() => undefined)])
  return { risk, ...WORDS[risk], usage: estimate?.usage ?? null, quota: estimate?.quota ?? null }
}

/** Asks the browser to keep this site's data. Firefox asks the learner, and resolves only once they have answered. */
export const requestPersistence = async (): Promise<boolean> =>
  (await navigator.storage?.persist?.().catch(() => false)) ?? false
