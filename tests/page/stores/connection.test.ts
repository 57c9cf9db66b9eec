import type { IDBPDatabase } from 'idb'
import { expect, it } from 'vitest'
import { describeStorageError } from '../../../src/page/stores/persist/autosave.ts'
import { connectLazily } from '../../../src/page/stores/persist/connection.ts'

/** A database whose first `failing` connections throw this error, without any event. */
function database(failing: number, name: string) {
  const connections: { isClosed: boolean }[] = []
  const use = connectLazily<unknown>(async () => {
    const connection = { isClosed: false }
    const fails = connections.push(connection) <= failing
    const count = async () => (fails ? Promise.reject(new DOMException('', name)) : 7)
    return { count, close: () => (connection.isClosed = true) } as unknown as IDBPDatabase
  })
  return { connections, count: () => use((db) => db.count('drafts')) }
}

it.each(['InvalidStateError', 'UnknownError'])('[U99] retries on one new connection after an %s', async (name) => {
  const { connections, count } = database(1, name)
  expect(await Promise.all([count(), count()])).toEqual([7, 7])
  expect(connections).toEqual([{ isClosed: true }, { isClosed: false }])
})

it('[U99] names the cause if the retry fails too, and works again later', async () => {
  const { count } = database(2, 'InvalidStateError')
  expect(await count().catch(describeStorageError)).toContain('lost its connection')
  expect(await count()).toBe(7)
})

it('keeps its connection if the storage is full', async () => {
  const { connections, count } = database(1, 'QuotaExceededError')
  expect(await count().catch(describeStorageError)).toContain('is full')
  expect(connections).toEqual([{ isClosed: false }])
})
