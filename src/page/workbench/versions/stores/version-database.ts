import { openDB, type DBSchema } from 'idb'
import type { LessonVersions, VersionStorage } from './types.ts'
import { connectLazily, nameDatabase } from '../../../shared/stores/storage/connection.ts'

interface Tables extends DBSchema {
  versions: { key: string; value: LessonVersions }
}

/** The versions of each lesson's files in IndexedDB. */
export function openVersionDatabase(owner: string): VersionStorage {
  const use = connectLazily<Tables>((handlers) =>
    openDB(nameDatabase('faultline-versions', owner), 1, {
      ...handlers,
      upgrade: (db) => void db.createObjectStore('versions', { keyPath: 'lessonId' }),
    }),
  )

  return {
    load: async (lessonId) => (await use((db) => db.get('versions', lessonId)))?.versions ?? [],
    all: () => use((db) => db.getAll('versions')),
    update: (lessonId, change) =>
      use(async (db) => {
        const { store, done } = db.transaction('versions', 'readwrite')
        const versions = change((await store.get(lessonId))?.versions ?? [])
        await Promise.all([store.put({ lessonId, versions }), done])
        return versions
      }),
  }
}
