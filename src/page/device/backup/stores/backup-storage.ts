import type { BackupStorage } from './types.ts'
import { describeStorage, requestPersistence } from '../../../shared/stores/storage/durability.ts'
import { createVariantStorage } from '../../../shared/stores/storage/local.ts'
import { tryWebStorage, readJson } from '../../../shared/stores/storage/storage.ts'

/** The kinds of keys in localStorage that end in a lesson's id. */
const BY_LESSON = ['journal', 'answers', 'variant', 'sitting']

/** `owner`: as for the database of lessons. */
export function openBackupStorage(owner: string): BackupStorage {
  const logKey = `faultline:backups${owner === '' ? '' : `:${owner}`}`
  const prefixes = BY_LESSON.map((kind) => `faultline:${kind}:${owner === '' ? '' : `${owner}:`}`)
  return {
    names: () =>
      (tryWebStorage(Object.keys) ?? [])
        .flatMap((key) => prefixes.filter((prefix) => key.startsWith(prefix)).map(({ length }) => key.slice(length)))
        // Keys with a further colon belong to another owner, or are parts of a sitting.
        .filter((name) => !name.includes(':')),
    variants: createVariantStorage(owner),
    log: {
      read: () => readJson(logKey),
      write: (value) => void tryWebStorage((storage) => storage.setItem(logKey, JSON.stringify(value))),
    },
    describe: describeStorage,
    persist: requestPersistence,
  }
}
