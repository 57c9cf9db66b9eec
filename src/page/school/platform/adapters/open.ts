import { createStore } from 'zustand/vanilla'
import type { LessonCard } from '../../../../contract/lesson.ts'
import { openDatabase, type Database } from '../../../shared/stores/storage/database.ts'
import { tryWebStorage, readJson } from '../../../shared/stores/storage/storage.ts'
import { initialPlatformState, type PlatformStore } from '../stores/state.ts'
import type { ProgressStore } from '../../../shared/stores/progress/progress.ts'
import { syncProgressToPlatform, toPlatformProblem, type Follower, type FollowPorts } from './report-progress.ts'
import { memoryDatabase } from './hosted/memory-database.ts'
import { remoteSession } from './hosted/remote-session.ts'
import { startDirectSession } from './direct-session.ts'
import type { Session } from './session.ts'

/** `tabs` must be a channel of its own: a channel does not hear its own messages, such as that a draft was saved. */
type PagePorts = Omit<FollowPorts, 'platform' | 'versions' | 'goTo'>

export interface Platform {
  /**
   * Identifies the learner. Learners may share a browser, and all courses of a platform share its storage. '' if the
   * learner is unknown.
   */
  learner: string
  store: PlatformStore
  /** Takes the place of the browser's own, if that is blocked. */
  database?: Database
  /**
   * Keeps the platform up to date from now on. Resolves when the page should appear: usually with the learner's work
   * restored.
   */
  follow(cards: readonly LessonCard[], progress: ProgressStore, ports: PagePorts): Promise<void>
}

/** How long (ms) the page waits for a slow platform. Work that arrives later is merged into the open lesson. */
const WAIT_MS = 4000

/**
 * Connects to the learning platform around this page, as its tag `learning-platform` describes it
 * (src/publish/site/page.ts): directly in a package, and through the launcher on a hosted site.
 */
export async function connect({ content, dataset }: HTMLMetaElement): Promise<Platform> {
  const { course = '', origins = '' } = dataset
  if (content !== 'hosted') return openPlatform(() => startDirectSession(content), course)
  let session: Session
  try {
    session = await remoteSession(window, origins.split(' '))
  } catch (error) {
    return openPlatform(() => {
      throw error
    }, course)
  }
  const stored = await openDatabase(ownerOf(course, session))
    .progress.load()
    .catch(() => null)
  return openPlatform(() => session, course, { hasStorage: stored !== null })
}

const ownerOf = (course: string, { learner }: Session): string => `${course} ${learner}`

const withoutStorage = (): string =>
  'This browser blocks storage here, so only your learning platform keeps your work, and drills and exams cannot be ' +
  `resumed. To keep a copy in the browser, allow third-party cookies for ${location.host}.`

/** `course` tells courses apart. */
export function openPlatform(open: () => Session, course: string, { hasStorage = true } = {}): Platform {
  const lesson = new URLSearchParams(location.search).get('lesson')
  const store: PlatformStore = createStore(() => initialPlatformState(lesson))
  let session: Session
  try {
    session = open()
  } catch (error) {
    const problem = toPlatformProblem(error, 'connection', () => {})
    // Without a learner, the work is stored under no name, and a later visit does not find it.
    const reason = `${problem.reason} To keep what you do here, download a backup.`
    store.setState({ problem: { ...problem, reason, retry: null } })
    return { learner: '', store, follow: async () => {} }
  }

  let follower: Follower | undefined
  window.addEventListener('pagehide', () => (follower ?? session).end())
  // The browser has restored the page from its back/forward cache, but the visit is over.
  window.addEventListener('pageshow', ({ persisted }) => {
    if (persisted) location.reload()
  })
  const learner = ownerOf(course, session)
  if (!hasStorage) store.setState({ notes: [withoutStorage()] })
  return {
    learner,
    store,
    ...(!hasStorage && { database: memoryDatabase() }),
    follow(cards, progress, ports) {
      const reported = cards.filter(({ id }) => lesson === null || id === lesson)
      if (reported.length === 0) {
        const reason = `The platform opened the lesson ${lesson}, which this site no longer has. Tell your instructor.`
        store.setState({ problem: { missing: 'connection', reason, retry: null } })
        // Some platforms mark a visit that ends without a status as completed.
        return session.begin().then(
          () => {},
          () => {},
        )
      }
      const { restored, send } = (follower = syncProgressToPlatform(session, reported, progress, {
        ...ports,
        platform: store,
        goTo: session.leave ?? ((address) => location.assign(address)),
        versions: hasStorage ? storedVersions(learner) : versionsInMemory(),
      }))
      window.addEventListener('online', () => void send())
      // Phones kill hidden pages without a word.
      document.addEventListener('visibilitychange', () => {
        if (document.hidden) void send()
      })
      persistWhenNeeded(store)
      return Promise.race([
        restored,
        new Promise<void>((resolve) => {
          ports.timers.after(WAIT_MS, resolve)
        }),
      ])
    },
  }
}

function storedVersions(learner: string): FollowPorts['versions'] {
  const key = `faultline:draft-versions:${learner}`
  return {
    read: () => readJson(key),
    write: (value) => tryWebStorage((storage) => storage.setItem(key, JSON.stringify(value))),
  }
}

/** The versions describe the drafts, so they must not outlive them. */
function versionsInMemory(): FollowPorts['versions'] {
  let versions: unknown
  return { read: () => versions, write: (value) => void (versions = structuredClone(value)) }
}

/** Asks the browser not to evict its storage once that holds the only copy of some work. Firefox asks the learner. */
function persistWhenNeeded(store: PlatformStore): void {
  const stop = store.subscribe(({ tooLarge }) => {
    if (tooLarge.length === 0) return
    stop()
    navigator.storage?.persist?.().catch(() => {
      /* The page has already advised a backup. */
    })
  })
}
