import { openDB, type DBSchema } from 'idb'
import type { LessonVersions, VersionStorage } from '../versions/types.ts'
import { connectLazily, nameDatabase } from './connection.ts'

interface Tables extends DBSchema {
  versions: { key: string; value: LessonVersions }
}

/** The versions of each lesson's files in IndexedDB. */
export function openVersionDatabase(owner: string): VersionStorage {
  const open = connectLazily<Tables>((handlers) =>
    openDB(nameDatabase('faultline-versions', owner), 1, {
      ...handlers,
      upgrade: (db) => void db.createObjectStore('versions', { keyPath: 'lessonId' }),
    }),
  )

  return {
    load: async (lessonId) => (await (await open()).get('versions', lessonId))?.versions ?? [],
    all: async () => (await open()).getAll('versions'),
    async update(lessonId, change) {
      const { store, done } = (await open()).transaction('versions', 'readwrite')
      const versions = change((await store.get(lessonId))?.versions ?? [])
      await Promise.all([store.put({ lessonId, versions }), done])
      return versions
    },
  }
}
