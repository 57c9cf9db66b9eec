import { openDB, type DBSchema } from 'idb'
import { connectLazily, nameDatabase } from '../../shared/stores/storage/connection.ts'
import type { CheckpointStorage } from './ports.ts'

interface Head {
  head: unknown
  names: string[]
  /** When it was stored, in ms since 1970. */
  stored: number
}

interface Tables extends DBSchema {
  heads: { key: string; value: Head }
  parts: { key: [sitting: string, name: string]; value: Blob }
}

/** How many sittings have a checkpoint. Older ones have probably been abandoned. */
const MAX_SITTINGS = 3

const partsOf = (sitting: string): IDBKeyRange => IDBKeyRange.bound([sitting], [sitting, []])

/** The checkpoints of sittings in IndexedDB. */
export function openCheckpoints(owner: string): CheckpointStorage {
  const use = connectLazily<Tables>((handlers) =>
    openDB(nameDatabase('faultline-checkpoints', owner), 1, {
      ...handlers,
      upgrade(db) {
        db.createObjectStore('heads')
        db.createObjectStore('parts')
      },
    }),
  )

  return {
    put: async (sitting, name, part) => void (await use((db) => db.put('parts', part, [sitting, name]))),

    commit: (sitting, head, names) =>
      use(async (db) => {
        const transaction = db.transaction(['heads', 'parts'], 'readwrite')
        await Promise.all([replace(), transaction.done])

        async function replace(): Promise<void> {
          const [heads, parts] = [transaction.objectStore('heads'), transaction.objectStore('parts')]
          const [sittings, all, keys] = await Promise.all([heads.getAllKeys(), heads.getAll(), parts.getAllKeys()])
          const present = new Set(keys.flatMap(([of, name]) => (of === sitting ? [name] : [])))
          if (!names.every((name) => present.has(name))) throw new Error('a part of the checkpoint is missing')
          const others = all
            .map((other, i) => ({ ...other, sitting: sittings[i]! }))
            .filter((other) => other.sitting !== sitting)
            .sort((a, b) => b.stored - a.stored)
          const dropped = others.splice(MAX_SITTINGS - 1)
          const needed = new Map([{ sitting, names }, ...others].map((one) => [one.sitting, new Set(one.names)]))
          await Promise.all([
            heads.put({ head, names, stored: Date.now() }, sitting),
            ...dropped.map((other) => heads.delete(other.sitting)),
            ...keys.filter(([of, name]) => !needed.get(of)?.has(name)).map((key) => parts.delete(key)),
          ])
        }
      }),

    read: (sitting) =>
      use(async (db) => {
        const transaction = db.transaction(['heads', 'parts'])
        const parts = transaction.objectStore('parts')
        const [found, keys, blobs] = await Promise.all([
          transaction.objectStore('heads').get(sitting),
          parts.getAllKeys(partsOf(sitting)),
          parts.getAll(partsOf(sitting)),
        ])
        return found ? { head: found.head, parts: new Map(keys.map(([, name], i) => [name, blobs[i]!])) } : null
      }),

    remove: (sitting) =>
      use(async (db) => {
        const transaction = db.transaction(['heads', 'parts'], 'readwrite')
        await Promise.all([
          transaction.objectStore('heads').delete(sitting),
          transaction.objectStore('parts').delete(partsOf(sitting)),
          transaction.done,
        ])
      }),
  }
}
