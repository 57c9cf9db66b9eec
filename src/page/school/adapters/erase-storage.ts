import { TAB_KEY } from '../../lab/memory/stores/out-of-memory.ts'
import { sealStorageWhen, tryUnsealed } from '../../shared/stores/storage/storage.ts'
import { clearTab, SESSION_KEY } from './stored-session.ts'

/** Changes with each erasure. */
const ERASURE_KEY = 'faultline:erasure'
/** As long as an id. */
const NO_ERASURE = '0'.repeat(24)

/** The databases and keys that hold work. The owner's name follows, unless it is the host's guest. */
const WORK =
  /^faultline(?:-projects|-versions|-checkpoints|:journal|:passes|:answers|:variant|:sitting|:puzzles|:backups)?$/
/** These say nothing about the person, or belong to an account whose id they have. */
const IMPERSONAL = ['faultline-sandbox', 'faultline:out-of-memory', 'faultline:class-lessons', TAB_KEY, ERASURE_KEY]

export interface Erasure {
  account: string
  /** The owner of the work that is done while nobody is signed in; null if that work is to stay. */
  guest: string | null
}

/** The name of an account or a platform's learner has a space, and that of a course's guest is a folder. */
const hasOwner = (rest: string): boolean => rest.includes(' ') || rest.startsWith('/')

/** Whatever belongs to nobody else is erased, so that a new kind of storage cannot be forgotten. */
function isErased(name: string, { account, guest }: Erasure): boolean {
  const [, kind, rest = ''] = /^(faultline(?:-[^:]+|:[a-z-]+(?=:|$))?)(?::(.*))?$/s.exec(name) ?? []
  if (kind === undefined || name.includes(account)) return kind !== undefined
  if (!WORK.test(kind)) return !hasOwner(rest) && !IMPERSONAL.includes(kind)
  return guest !== null && (guest === '' ? !hasOwner(rest) : rest === guest || rest.startsWith(`${guest}:`))
}

function eraseKeys(erasure: Erasure): void {
  tryUnsealed((storage) => {
    for (const key of Object.keys(storage))
      if (key === SESSION_KEY ? storage.getItem(key)!.includes(erasure.account) : isErased(key, erasure))
        storage.removeItem(key)
  })
  clearTab()
}

let isErasingHere = false

/** This page then restarts itself, once it has finished signing out. */
export const hasErasedHere = (): boolean => isErasingHere

/** [SC17] [SC183] Removes all that the browser has of an account. No page that is open now stores anything afterwards. */
export async function eraseStorage(erasure: Erasure, newId: () => string): Promise<void> {
  isErasingHere = true
  // The keys go first, which makes room for the new one.
  eraseKeys(erasure)
  tryUnsealed((storage) => storage.setItem(ERASURE_KEY, newId()))
  const databases = await indexedDB.databases().catch(() => [])
  await Promise.all(databases.flatMap(({ name = '' }) => (isErased(name, erasure) ? [deleteDatabase(name)] : [])))
  // Tabs in other processes see the new key a moment later.
  eraseKeys(erasure)
}

/** Seals this page's storage from the next erasure on. Returns a function that tells whether there has been one. */
export function sealOnErasure(): () => boolean {
  const latest = () => tryUnsealed((storage) => storage.getItem(ERASURE_KEY))
  // Replacing the key needs no room, so a full storage cannot keep an erasure from the other tabs.
  if (latest() === null) tryUnsealed((storage) => storage.setItem(ERASURE_KEY, NO_ERASURE))
  const known = latest()
  const wasErased = (): boolean => latest() !== known
  sealStorageWhen(wasErased)
  return wasErased
}

/** A deletion that an open connection blocks goes ahead once that page closes or restarts. */
const deleteDatabase = (name: string): Promise<unknown> =>
  new Promise((resolve, reject) => {
    const request = indexedDB.deleteDatabase(name)
    for (const outcome of ['success', 'blocked']) request.addEventListener(outcome, resolve)
    request.addEventListener('error', () =>
      reject(new Error('This browser has not erased your work. Clear this site’s data in its settings.')),
    )
  })
