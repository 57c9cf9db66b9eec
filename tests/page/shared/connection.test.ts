import * as fake from 'fake-indexeddb'
import { openDB, unwrap } from 'idb'
import { beforeEach, expect, it, vi } from 'vitest'
import { describeStorageError } from '../../../src/page/lab/stores/saving/autosave.ts'
import { connectLazily } from '../../../src/page/shared/stores/storage/connection.ts'

beforeEach(() => {
  for (const [name, value] of Object.entries({ ...fake, indexedDB: new fake.IDBFactory() })) vi.stubGlobal(name, value)
})

/** A database with one record, whose first `failing` connections throw this error, without any event. */
function database(failing: number, name: string) {
  const connections: { isClosed: boolean }[] = []
  const use = connectLazily<unknown>(async () => {
    const db = await openDB('work', 1, { upgrade: (made) => void made.createObjectStore('drafts').put('', 'key') })
    const [raw, connection] = [unwrap(db), { isClosed: false }]
    raw.close = () => void (connection.isClosed = true)
    if (connections.push(connection) <= failing)
      raw.transaction = () => {
        throw new DOMException('', name)
      }
    return db
  })
  return { connections, use, count: () => use((db) => db.count('drafts')) }
}

it.each(['InvalidStateError', 'UnknownError'])('[U99] retries on one new connection after an %s', async (name) => {
  const { connections, count } = database(1, name)
  expect(await Promise.all([count(), count()])).toEqual([1, 1])
  expect(connections).toEqual([{ isClosed: true }, { isClosed: false }])
})

it('[U99] names the cause if the retry fails too, and works again later', async () => {
  const { count } = database(2, 'InvalidStateError')
  expect(await count().catch(describeStorageError)).toContain('lost its connection')
  expect(await count()).toBe(1)
})

it('keeps its connection if the storage is full', async () => {
  const { connections, count } = database(1, 'QuotaExceededError')
  expect(await count().catch(describeStorageError)).toContain('is full')
  expect(connections).toEqual([{ isClosed: false }])
})

// Vitest fails on a rejection that nobody handles.
it('[U93] leaves nothing unhandled if a transaction is aborted', async () => {
  const reading = database(0, '').use(async (db) => {
    const transaction = db.transaction('drafts')
    const found = transaction.store.get('key')
    transaction.abort()
    return found as Promise<unknown>
  })
  await expect(reading).rejects.toMatchObject({ name: 'AbortError' })
})
