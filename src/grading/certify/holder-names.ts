import { withoutBidi } from '../../course/certify/wording.ts'
import type { ResultRow } from './results-file.ts'

/** `grade` tells namesakes apart by a number in brackets. */
const NAMESAKE = / \((?:\d+|[^\s()]*[\d@][^\s()]*)\)$/
/** Words that people give to folders and archives. */
const FOLDER_WORDS = new RegExp(
  '\\b(?:archive|assignments?|copy|downloads?|exam|exercises?|faultline|files?|final' +
    '|folder|homework|lessons?|projects?|sitting|solutions?|submissions?|untitled|uploads?)\\b',
  'i',
)
const AFTER_COMMA = /^(?:[js]r|ii|iii|iv|ph\.?d|m\.?d)\.?$/i

/** Returns what a folder's name looks like if it is not a person's name, such as "a login"; otherwise null. */
function mistakenFor(name: string): string | null {
  if (name.includes('@')) return 'an email address'
  if (!/\p{L}/u.test(name)) return 'a number'
  const hasExtension = /\.(?:zip|tar|t?gz|7z|rar|py|json|txt|pdf)$/i.test(name)
  if (hasExtension || /[_/\\]|^\d+[- ]/.test(name) || FOLDER_WORDS.test(name)) return 'a file name'
  if (/\d/.test(name)) return name.includes(' ') ? 'a file name' : 'a login'
  // Some people have a single name. It is capitalised, or in a script without capitals.
  return name.includes(' ') || /^(?:\p{Lu}[\p{Ll}\p{M}]+|[\p{Lo}\p{Lm}\p{M}·・]+)$/u.test(name) ? null : 'a login'
}

/** Gradebooks sort by surname: "Doe, Jane" becomes "Jane Doe". */
function inSpokenOrder(name: string): string {
  const [surname = '', given, ...rest] = name.split(/, ?/)
  if (!given || AFTER_COMMA.test(given) || !rest.every((part) => AFTER_COMMA.test(part))) return name
  return [`${given} ${surname}`, ...rest].join(', ')
}

/** The name to sign a badge for, or else what the results have in its place. */
export function holderName({
  learner,
  person,
}: Pick<ResultRow, 'learner' | 'person'>): { name: string } | { looksLike: string } {
  const name = withoutBidi(person?.name ?? learner.replace(NAMESAKE, ''))
    .replace(/[\s\p{Cc}]+/gu, ' ')
    .trim()
    .normalize()
  // A gradebook is trusted with unusual names, but some have an address or a number where the name is unknown.
  const looksLike = person && /^[^@_]*\p{L}[^@_]*$/u.test(name) ? null : mistakenFor(name)
  return looksLike === null ? { name: inSpokenOrder(name) } : { looksLike }
}

/** Equal for spellings of one name: "Doe, Jané (4711)" and "jane-doe" both become "doe jane". */
export function nameKey(name: string): string {
  const letters = name
    .replace(NAMESAKE, '')
    .normalize('NFKD')
    .replace(/[\u0300-\u036f'’]/g, '')
    .toLowerCase()
  return (letters.match(/[\p{L}\p{M}\p{N}]+/gu) ?? []).sort().join(' ')
}
