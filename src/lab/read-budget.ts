import { LIMITS } from '../contract/limits.ts'
import type { Problems, SourceLocation } from './problems.ts'

/**
 * [R2] Includes, aliases and variables can make a few lines stand for gigabytes. So the readers of a lab's settings
 * count what they read and write out, in characters, and all stop at one limit.
 */

/** What a value counts besides its text. */
export const VALUE_SIZE = 50
/** What each reading of a file counts besides its text. */
export const FILE_SIZE = 1000

interface Account {
  spent: number
}

/** The readers of one lab share their list of problems. */
const accounts = new WeakMap<Problems['list'], Account>()
const reported = new WeakSet<Problems['list']>()
let shared: Account | undefined

/** Returns false, and reports why, once the limit is exceeded. The caller then reads no further. */
export function spend(problems: Problems, size: number, place: SourceLocation = { line: 1 }): boolean {
  const { list } = problems
  const account = shared ?? accounts.get(list) ?? { spent: 0 }
  accounts.set(list, account)
  if ((account.spent += size) <= LIMITS.settings) return true
  if (!reported.has(list))
    problems.add(
      place,
      '',
      `with includes, aliases and variables written out, the settings have more than ${LIMITS.settings / 1e6} million characters`,
      'Look for files, services or variables that repeat one another, and leave out what the lab does not need.',
    )
  reported.add(list)
  return false
}

/** Estimates what parsing a text costs, from the characters that can begin a value. */
export const sizeOfSource = (text: string): number =>
  FILE_SIZE + text.length + VALUE_SIZE * (text.length - text.replace(/[\n,[{$]|-(?= )/g, '').length)

/** Makes all labs that `read` reads share one limit, such as those of a lesson's variants. */
export function withOneBudget<T>(read: () => T): T {
  shared = { spent: 0 }
  try {
    return read()
  } finally {
    shared = undefined
  }
}
