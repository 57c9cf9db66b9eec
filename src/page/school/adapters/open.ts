import { cards } from 'virtual:lessons'
import type { ClassCard } from '../../../contract/school-lessons.ts'
import { isRecord } from '../../../lib/is-record.ts'
import { pageTimers } from '../../shared/hooks.tsx'
import { tryWebStorage, readJson, writeJson } from '../../shared/stores/storage/storage.ts'
import { openClassCourse } from '../stores/class-course.ts'
import { createSchoolClient, type SchoolClient } from '../../shared/stores/school/client.ts'
import { endEarlyText, isEarlyTextShown } from '../../lesson/early/early-text.ts'
import { closeUnasked } from '../../device/adapters/ask-before-closing.ts'
import { hasErasedHere, sealOnErasure } from './erase-storage.ts'
import { shareSession } from './share-session.ts'
import {
  clearTab,
  hasSharedSession,
  hasUnmarkedSession,
  readSession,
  reserveSharedKey,
  writeSession,
} from './stored-session.ts'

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
    write: (lists: unknown): boolean => writeJson(key, lists),
  }
}

function restartAt(path: string): void {
  history.replaceState(null, '', `#${path}`)
  location.reload()
}

/** [SC183] A tab shows nothing of somebody who has signed out of a shared computer, or erased their work, in another. */
function followSignOut(school: SchoolClient, wasErased: () => boolean): void {
  const own = school.ownSession()
  const check = (): void => {
    if (hasErasedHere()) return
    const isOver = school.isShared ? !readSession()?.isShared : wasErased() && own !== null && readSession() === null
    if (isOver || (wasErased() && hasUnmarkedSession())) {
      clearTab()
      closeUnasked()
      restartAt('/school')
    } else if (wasErased()) location.reload()
  }
  // A page that the Back button brings back has missed the other events.
  for (const event of ['storage', 'pageshow']) addEventListener(event, check)
}

/** Connects to the school that serves this page. It waits only briefly for the network, so the page opens offline. */
export async function openSchool(): Promise<SchoolClient> {
  const wasErased = sealOnErasure()
  reserveSharedKey()
  await shareSession(new BroadcastChannel('faultline:shared-sign-in'), pageTimers, () => location.reload())
  const school = createSchoolClient({
    fetch: (path, init) => fetch(path, init),
    session: { read: readSession, write: writeSession },
    tabClass: {
      read: classOfTab,
      write: (id) => tryWebStorage((storage) => [sessionStorage, storage].forEach((one) => one.setItem(CLASS_KEY, id))),
    },
    restartAt,
  })
  followSignOut(school, wasErased)
  school.refresh().catch(() => {
    /* The stored account serves until the school can be reached. */
  })
  const lists = listsOf(school.store.getState().account?.id ?? '')
  const course = await openClassCourse(school, cards, location.hash.slice(1), { timers: pageTimers, lists })
  // The text that appears first is the site's.
  const isReplaced = (id: string): boolean => course.isOwn(id) || !course.cards.some((card) => card.id === id)
  if (cards.some(({ id }) => isEarlyTextShown(id) && isReplaced(id))) endEarlyText()
  return Object.assign(school, { course, isLeftOut: school.ownSession() === null && hasSharedSession() })
}
