import { nextUint32, seedStream } from '../../lib/random.ts'
import { isRecord } from '../../lib/is-record.ts'
import { type Cluster, getComponentState } from './state.ts'

/** Names and ids that look like those of a real cluster. None depends on the seed, so lessons can quote them. */

/** No vowels, so that no name spells a word. Source: k8s.io/apimachinery/pkg/util/rand/rand.go */
const ALPHABET = 'bcdfghjklmnpqrstvwxz2456789'
const SUFFIX_LENGTH = 5
const MAX_NAME_LENGTH = 63

const isEmpty = (value: unknown): boolean =>
  value === undefined || value === null || (typeof value === 'object' && Object.values(value).every(isEmpty))

const sorted = (record: object): [string, unknown][] => Object.entries(record).sort(([a], [b]) => (a < b ? -1 : 1))

export const sortedJson = (value: unknown): string =>
  JSON.stringify(value, (_, member: unknown) => (isRecord(member) ? Object.fromEntries(sorted(member)) : member))

/** Equal for values that mean the same: the order of keys does not count, nor does an empty map or list. */
const fingerprint = (value: unknown): string =>
  JSON.stringify(value ?? null, (_, member: unknown) =>
    isRecord(member) ? Object.fromEntries(sorted(member).filter(([, one]) => !isEmpty(one))) : member,
  )

export const isSameValue = (a: unknown, b: unknown): boolean => fingerprint(a) === fingerprint(b)

/** The label pod-template-hash: a 32-bit number with a character of the alphabet for each decimal digit. */
export const templateHash = (template: unknown, collisions: number): string =>
  String(seedStream(collisions, fingerprint(template))[0]).replace(
    /\d/g,
    (digit) => ALPHABET[digit.charCodeAt(0) % ALPHABET.length]!,
  )

/** A source of numbers that depends only on `key` and on how often it has been asked for. */
export function createKeyedRng(c: Cluster, key: string): () => number {
  const counts = getComponentState(c, 'identity', () => new Map<string, number>())
  const count = counts.get(key) ?? 0
  counts.set(key, count + 1)
  const stream = seedStream(count, key)
  return () => nextUint32(stream)
}

export function newUid(c: Cluster, kind: string, name: string): string {
  const next = createKeyedRng(c, `uid/${kind}/${name}`)
  return 'xxxxxxxx-xxxx-4xxx-axxx-xxxxxxxxxxxx'.replace(/x/g, () => (next() % 16).toString(16))
}

/** As `metadata.generateName` gives it: the owner's name and five characters. */
export function newPodName(c: Cluster, owner: string): string {
  const next = createKeyedRng(c, `pod/${owner}`)
  const suffix = Array.from({ length: SUFFIX_LENGTH }, () => ALPHABET[next() % ALPHABET.length]).join('')
  const name = `${owner}-`.slice(0, MAX_NAME_LENGTH - SUFFIX_LENGTH) + suffix
  return c.state.objects.Pod.has(name) ? newPodName(c, owner) : name
}
