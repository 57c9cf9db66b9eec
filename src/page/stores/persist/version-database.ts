import { openDB, type DBSchema, type IDBPDatabase } from 'idb'
import type { LessonVersions, VersionStorage } from '../versions/types.ts'

interface Tables extends DBSchema {
  versions: { key: string; value: LessonVersions }
}

/**
 * The versions of each lesson's files in IndexedDB. They have a database of their own, so that the pages of earlier
 * releases can still open the one with the learner's work. `owner`: as for that one.
 */
export function openVersionDatabase(owner: string): VersionStorage {
  async function using<T>(work: (db: IDBPDatabase<Tables>) => Promise<T>): Promise<T> {
    const db = await openDB<Tables>(`faultline-versions${owner === '' ? '' : `:${owner}`}`, 1, {
      upgrade: (made) => void made.createObjectStore('versions', { keyPath: 'lessonId' }),
    })
    return work(db).finally(() => db.close())
  }

  return {
    load: (lessonId) => using(async (db) => (await db.get('versions', lessonId))?.versions ?? []),
    all: () => using((db) => db.getAll('versions')),
    update: (lessonId, change) =>
      using(async (db) => {
        const { store, done } = db.transaction('versions', 'readwrite')
        const versions = change((await store.get(lessonId))?.versions ?? [])
        await Promise.all([store.put({ lessonId, versions }), done])
        return versions
      }),
  }
}
