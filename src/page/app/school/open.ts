import { cards } from 'virtual:lessons'
import type { ClassCard } from '../../../contract/school-lessons.ts'
import { isRecord } from '../../../lib/is-record.ts'
import { pageTimers } from '../../stores/index.ts'
import { tryWebStorage, readJson } from '../../stores/persist/storage.ts'
import { openClassCourse } from '../../stores/school/class-course.ts'
import { createSchoolClient, type SchoolClient, type Session } from '../../stores/school/client.ts'
import { endEarlyText, isEarlyTextShown } from '../../ui/early/early-text.ts'

const KEY = 'faultline:school-session'

function storedSession(): Session | null {
  const ofTab: unknown = tryWebStorage(() => JSON.parse(sessionStorage.getItem(KEY) ?? 'null'))
  const stored = (ofTab ?? readJson(KEY)) as Partial<Session> | null | undefined
  return typeof stored?.token === 'string' && Array.isArray(stored.account?.classes) ? (stored as Session) : null
}

/** [SC73] A session on a shared computer ends with its tab, and leaves that of other tabs alone. */
function storeSession(session: Session | null): void {
  tryWebStorage((ofBrowser) => {
    if (session === null) return (sessionStorage.getItem(KEY) === null ? ofBrowser : sessionStorage).removeItem(KEY)
    if (session.isShared) return sessionStorage.setItem(KEY, JSON.stringify(session))
    sessionStorage.removeItem(KEY)
    ofBrowser.setItem(KEY, JSON.stringify(session))
  })
}

const CLASS_KEY = 'faultline:school-class'

/** [SC18] A new tab begins with the browser's latest choice, and keeps it whatever other tabs choose later. */
function classOfTab(): string | null {
  const id = tryWebStorage((storage) => sessionStorage.getItem(CLASS_KEY) ?? storage.getItem(CLASS_KEY)) ?? null
  if (id !== null) tryWebStorage(() => sessionStorage.setItem(CLASS_KEY, id))
  return id
}

/** The key has the account's id, so it is erased with the account. */
function listsOf(account: string) {
  const key = `faultline:class-lessons:${account}`
  return {
    read() {
      const stored = readJson(key)
      return (isRecord(stored) ? stored : {}) as Record<string, ClassCard[] | null>
    },
    write: (lists: unknown): boolean =>
      tryWebStorage((storage) => (storage.setItem(key, JSON.stringify(lists)), true)) ?? false,
  }
}

/** Connects to the school that serves this page. It waits only briefly for the network, so the page opens offline. */
export async function openSchool(): Promise<SchoolClient> {
  const school = createSchoolClient({
    fetch: (path, init) => fetch(path, init),
    session: { read: storedSession, write: storeSession },
    tabClass: {
      read: classOfTab,
      write: (id) => tryWebStorage((storage) => [sessionStorage, storage].forEach((one) => one.setItem(CLASS_KEY, id))),
    },
    restartAt(path) {
      history.replaceState(null, '', `#${path}`)
      location.reload()
    },
  })
  school.refresh().catch(() => {
    /* The stored account serves until the school can be reached. */
  })
  const lists = listsOf(school.store.getState().account?.id ?? '')
  const course = await openClassCourse(school, cards, location.hash.slice(1), { timers: pageTimers, lists })
  // The text that appears first is the site's.
  const isReplaced = (id: string): boolean => course.isOwn(id) || !course.cards.some((card) => card.id === id)
  if (cards.some(({ id }) => isEarlyTextShown(id) && isReplaced(id))) endEarlyText()
  return Object.assign(school, { course })
}
