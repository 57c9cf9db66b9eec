import { createStore } from 'zustand/vanilla'
import { isManifestOutdated } from '../../../../lib/site-download.ts'
import { reportUpdate, SiteUpdated } from '../../../../lib/site-update.ts'
import { requestPersistence } from '../../../shared/stores/storage/durability.ts'
import { fetchFile, WrongFile } from './fetch-file.ts'
import { neededFiles, sumFileSizes } from './needed-files.ts'
import { addToChoice, readCacheContents, readChoice, removeLabs, storeFile, storeManifests } from './offline-copy.ts'
import { readSite, resolveSiteUrl } from './site.ts'
import { PageNotStored, storePage } from './store-page.ts'

interface Availability {
  isAvailable: boolean
  /** How many bytes a download would fetch. */
  size: number
  /** The learner has downloaded it. If it is not available, the site has changed since. */
  wasDownloaded: boolean
}

export interface Overview {
  of(parts: readonly string[]): Availability
  /** In bytes, without the page itself. */
  stored: number
}

export type Outcome =
  | { kind: 'done' | 'cancelled' | 'full' | 'network' | 'page' | 'updated' | 'removed' | 'blocked' }
  | { kind: 'wrong-file'; detail: string }

interface DownloadsState {
  /** `unknown`: the site cannot be reached, and the cache does not have its manifests either. */
  overview: Overview | 'unknown' | null
  /** The download that is under way. `total` is 0 while the page is being stored. */
  progress: { loaded: number; total: number } | null
  /** The parts of the latest download. */
  parts: readonly string[]
  outcome: Outcome | null
}

/** [K25] A tab has one download at a time, which continues while the learner visits other pages. */
export const downloads = createStore<DownloadsState>(() => ({
  overview: null,
  progress: null,
  parts: [],
  outcome: null,
}))

let latestLook = 0

/** Looks at the cache again. */
export async function refresh(): Promise<void> {
  const look = ++latestLook
  const overview = await readOverview().catch(() => 'unknown' as const)
  if (look === latestLook) downloads.setState({ overview })
}

async function readOverview(): Promise<Overview> {
  const site = await readSite()
  const [{ isCurrent, has, toFetch }, choice] = await Promise.all([readCacheContents(site), readChoice()])
  return {
    of: (parts) => ({
      isAvailable: isCurrent && toFetch(parts).length === 0,
      size: sumFileSizes(toFetch(parts)),
      wasDownloaded: parts.every((part) => choice?.includes(part)),
    }),
    stored: sumFileSizes(neededFiles(site, Object.keys(site.needs.unneeded)).filter(has)),
  }
}

/** The progress is shown again after this many bytes. */
const PROGRESS_STEP = 250_000

let running: AbortController | null = null

/** Fetches what these parts lack. Each file is stored once it has arrived, so another call resumes the download. */
export async function download(parts: readonly string[]): Promise<void> {
  if (running !== null) return
  const { signal } = (running = new AbortController())
  downloads.setState({ parts, progress: { loaded: 0, total: 0 }, outcome: null })
  // Not awaited, because Firefox resolves it only once the learner has answered.
  void requestPersistence()
  const cancelled = new Promise<never>((_resolve, reject) => {
    signal.addEventListener('abort', () => reject(signal.reason as Error))
  })
  const outcome = await Promise.race([fetchParts(parts, signal), cancelled]).then(
    (): Outcome => ({ kind: 'done' }),
    (error: unknown): Outcome => (signal.aborted ? { kind: 'cancelled' } : outcomeOf(error)),
  )
  await refresh()
  running = null
  downloads.setState({ progress: null, outcome })
}

export const cancelDownload = (): void => running?.abort()

async function fetchParts(parts: readonly string[], signal: AbortSignal): Promise<void> {
  // From now on, only what the learner has chosen is stored in the background.
  await addToChoice([])
  const [site, page] = await Promise.all([readSite(), storePage()])
  const files = (await readCacheContents(site)).toFetch(parts)
  const total = sumFileSizes(files)
  let done = 0
  let shown = -Infinity
  try {
    for (const file of files) {
      const report = (bytes: number): void => {
        const loaded = done + Math.min(bytes, file.size)
        if (signal.aborted || loaded < shown + PROGRESS_STEP) return
        shown = loaded
        downloads.setState({ progress: { loaded, total } })
      }
      await storeFile(file, await fetchFile(resolveSiteUrl(file.address), file, signal, report), page)
      done += file.size
    }
  } catch (error) {
    if (error instanceof WrongFile) await confirmVersion()
    throw error
  }
  await confirmVersion()
  signal.throwIfAborted()
  await storeManifests(site)
  await addToChoice(parts)
}

/** [K20] Rejects if the site no longer has this tab's version. */
async function confirmVersion(): Promise<void> {
  const outdated = await Promise.all(
    ['sandbox/', 'editor/'].map((folder) => isManifestOutdated(resolveSiteUrl(folder))),
  )
  if (outdated.includes(true)) throw reportUpdate()
}

function outcomeOf(error: unknown): Outcome {
  if (error instanceof SiteUpdated) return { kind: 'updated' }
  if (error instanceof PageNotStored) return { kind: 'page' }
  if (error instanceof WrongFile) return { kind: 'wrong-file', detail: error.message }
  const name = error instanceof Error ? error.name : ''
  if (name === 'QuotaExceededError') return { kind: 'full' }
  return { kind: name === 'TypeError' || name === 'AbortError' ? 'network' : 'blocked' }
}

export async function removeDownloads(): Promise<void> {
  const outcome = await removeLabs().then(
    (): Outcome => ({ kind: 'removed' }),
    (): Outcome => ({ kind: 'blocked' }),
  )
  await refresh()
  downloads.setState({ parts: [], outcome })
}
