import { openDB, type DBSchema, type IDBPDatabase } from 'idb'
import type { LessonProgress, ProgressStorage } from '../ports.ts'
import { connectLazily, nameDatabase, type Handlers } from './connection.ts'
import type { Draft, DraftStorage } from './types.ts'

/**
 * `place`: the folder on the host of the page that stored it. Older pages left it out, so their work may belong to any
 * course there.
 */
interface Placed {
  place?: string
}

interface Tables extends DBSchema {
  drafts: { key: string; value: Draft & Placed }
  progress: { key: string; value: LessonProgress & Placed }
}

interface Work {
  drafts: Draft[]
  progress: LessonProgress[]
}

const NO_WORK: Work = { drafts: [], progress: [] }

export interface Database {
  drafts: DraftStorage
  progress: ProgressStorage
}

/** Once, all courses on a host kept their work here. */
const COMMON = 'faultline'

/**
 * The learner's work in IndexedDB. `owner`: whose work it is, where several people or courses share the browser's
 * storage. `place`: the page's folder on its host. If it is the owner too, the new database begins with the work that
 * the course may have stored in the common one.
 */
export function openDatabase(owner = '', place = ''): Database {
  const name = nameDatabase(COMMON, owner)
  const use = connectLazily<Tables>(async (handlers) => {
    const inherits = owner !== '' && owner === place && !(await exists(name))
    return openTables(name, inherits ? await commonWork(place) : NO_WORK, handlers)
  })

  return {
    drafts: {
      load: async (lessonId) => (await use((db) => db.get('drafts', lessonId))) ?? null,
      save: (draft, follows) =>
        use(async (db) => {
          const transaction = db.transaction('drafts', 'readwrite')
          const stored = await transaction.store.get(draft.lessonId)
          if ((stored?.version ?? 0) !== follows) {
            await transaction.done
            return 'conflict'
          }
          await Promise.all([transaction.store.put({ ...draft, place }), transaction.done])
          return 'saved'
        }),
      remove: (lessonId) => use((db) => db.delete('drafts', lessonId)),
      ids: () => use((db) => db.getAllKeys('drafts')),
    },
    progress: {
      load: () => use((db) => db.getAll('progress')),
      update: (lessonId, change) =>
        use(async (db) => {
          const { store, done } = db.transaction('progress', 'readwrite')
          await Promise.all([store.get(lessonId).then((stored) => store.put({ ...change(stored), place })), done])
        }),
    },
  }
}

function openTables(name: string, inherited: Work, handlers: Handlers<Tables> = {}): Promise<IDBPDatabase<Tables>> {
  return openDB<Tables>(name, 1, {
    ...handlers,
    // This is one transaction. If the page closes meanwhile, the next one inherits everything.
    upgrade(db) {
      const drafts = db.createObjectStore('drafts', { keyPath: 'lessonId' })
      const progress = db.createObjectStore('progress', { keyPath: 'lessonId' })
      for (const draft of inherited.drafts) void drafts.put(draft)
      for (const lesson of inherited.progress) void progress.put(lesson)
    },
  })
}

/** Returns false if the browser cannot tell. The common work is then read, but not used. */
const exists = async (name: string): Promise<boolean> =>
  ((await indexedDB.databases?.()) ?? []).some((database) => database.name === name)

async function commonWork(place: string): Promise<Work> {
  const common = await openTables(COMMON, NO_WORK)
  const [drafts, progress] = await Promise.all([common.getAll('drafts'), common.getAll('progress')])
  common.close()
  const mayBeOurs = (stored: Placed): boolean => stored.place === undefined || stored.place === place
  return { drafts: drafts.filter(mayBeOurs), progress: progress.filter(mayBeOurs) }
}
