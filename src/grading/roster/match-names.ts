/** Somebody who can be looked up: by name, or by ids such as an address, a login or a number. */
export interface NamedPerson {
  name: string
  ids: readonly string[]
}

const plain = (text: string): string => text.normalize().trim().toLowerCase()
const lettersOf = (text: string): string[] =>
  // Moodle drops the apostrophe of O'Neill from file names.
  text
    .normalize('NFKD')
    .replace(/\p{M}|['’`]/gu, '')
    .toLowerCase()
    .match(/[\p{L}\p{N}]+/gu) ?? []

/** The words of a name, sorted and without accents: "Doe, Jané" becomes "doe jane". */
export const nameKey = (name: string): string => lettersOf(name).sort().join(' ')

/** A name without spaces, starting at any of its words, because Canvas writes Jane Doe as doejane. */
function squashed(name: string): string[] {
  const words = lettersOf(name)
  return words.map((_, i) => [...words.slice(i), ...words.slice(0, i)].join(''))
}

/** The ways to match a person with a text, the most reliable first. */
const WAYS: { keys(person: NamedPerson): string[]; key(text: string): string }[] = [
  { keys: ({ ids }) => ids.map(plain), key: plain },
  { keys: ({ name }) => [plain(name)], key: plain },
  { keys: ({ ids }) => ids.filter((id) => id.includes('@')).map((id) => plain(id.split('@')[0]!)), key: plain },
  { keys: ({ name }) => [nameKey(name)], key: nameKey },
  { keys: ({ name }) => squashed(name), key: (text) => lettersOf(text).join('') },
]

/** Returns a function that finds everybody whom a text could mean, by the most reliable way that finds anybody. */
export function createPersonLookup<T extends NamedPerson>(people: readonly T[]): (text: string) => T[] {
  const indexes = WAYS.map(({ keys, key }) => {
    const byKey = new Map<string, Set<T>>()
    for (const person of people)
      for (const one of keys(person)) byKey.set(one, (byKey.get(one) ?? new Set()).add(person))
    byKey.delete('')
    return (text: string) => byKey.get(key(text))
  })
  return (text) => [...(indexes.map((find) => find(text)).find((found) => found !== undefined) ?? [])]
}
