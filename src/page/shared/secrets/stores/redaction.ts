import { fromBase64, isBase64, toBase64 } from '../../../../lib/base64.ts'
import { tryDecodeUtf8 } from '../../../../contract/files.ts'
import { findCandidates, isLabAddress, type Candidate } from './find.ts'

/** A secret as the user is told of it, without its value. */
export interface Secret {
  name: string
  /** A file's path, or words such as "a request". */
  place: string
}

/** A text that is about to leave the page. `path` is '' if it is not a file. */
export interface Outgoing {
  text: string
  path: string
  place: string
}

export interface Redaction {
  secrets: Secret[]
  /** Replaces each secret of all the texts, also where nothing but its value gives it away. */
  apply(text: string, path: string): string
}

/** What templates and tutorials write in place of a secret, and what refers to one that is kept elsewhere. */
const PLACEHOLDER =
  /^(|secret|password|pass|token|bearer|test|dev|example|changeme|dummy|guest|admin|root|postgres|app|true|false|none|null|x+|\*+|\.+|r(emoved)?\d+x*=*|<.*>|%s|\$[A-Z_]+|\$\(.*|.*\{(\{.*|[\w.]+([[(:].*)?\}?.*)\}.*|\$\{.*)$/i

/** A shorter secret is replaced only where it was found, because it may also be a port or a part of the code. */
const DISTINCTIVE_LENGTH = 6

/**
 * A stand-in has the length of its secret, so that a Content-Length, a minimum length and the timing of a run all
 * still hold. It is valid in base64, in an address and in any quotes.
 */
function standInFor(value: string, number: number): string {
  if (/^\d+$/.test(value)) return String(number).padEnd(value.length, '0').slice(0, value.length)
  const [padding] = /=*$/.exec(value)!
  const length = value.length - padding.length
  return `${length > 9 ? 'removed' : 'r'}${number}`.padEnd(length, 'x').slice(0, length) + padding
}

const encode = (text: string): string => toBase64(new TextEncoder().encode(text))
const decode = (text: string): string | null => (isBase64(text) ? tryDecodeUtf8(fromBase64(text)) : null)

/** Returns the secrets in a candidate: the value itself, or those in what it encodes. */
function unwrap({ value, encodes }: Candidate): string[] {
  if (encodes === undefined) return [value]
  const plain = decode(value)
  if (encodes === 'account') return plain?.includes(':') ? [plain.slice(plain.indexOf(':') + 1)] : []
  if (plain === null) return [value]
  return isLabAddress(plain) ? findCandidates(plain, '').map((inner) => inner.value) : [plain.trim()]
}

/**
 * [PG22] Finds the secrets in some texts, and chooses a stand-in for each. The same secret gets the same stand-in
 * everywhere, so a service still reaches its database and still accepts the token of a request.
 */
export function planRedaction(texts: readonly Outgoing[], isPublic: (value: string) => boolean): Redaction {
  const standIns = new Map<string, string>()
  const secrets = new Map<string, Secret>()
  const candidates = texts.flatMap(({ text, path, place }) =>
    findCandidates(text, path).map((candidate) => ({ ...candidate, place })),
  )
  for (const candidate of candidates) {
    for (const value of unwrap(candidate)) {
      if (standIns.has(value) || PLACEHOLDER.test(value) || isPublic(value)) continue
      const isPart = [...standIns.keys()].some((other) => other.includes(value))
      standIns.set(value, standInFor(value, standIns.size + 1))
      const { name, place } = candidate
      if (!isPart) secrets.set(`${place}\n${name}`, { name, place })
    }
  }
  if (standIns.size === 0) return { secrets: [], apply: (text) => text }
  for (const [value, standIn] of [...standIns])
    for (const form of [encodeURIComponent(value.toWellFormed()), JSON.stringify(value).slice(1, -1)])
      if (!standIns.has(form)) standIns.set(form, standIn)
  for (const { value, encodes } of candidates) {
    const plain = encodes && decode(value)
    if (plain) standIns.set(value, encode(replacerOf(standIns, 1)(plain)))
  }
  const replaceDistinctive = replacerOf(standIns, DISTINCTIVE_LENGTH)
  const replaceShort = (text: string, { value, at }: Candidate): string =>
    value.length < DISTINCTIVE_LENGTH && standIns.has(value)
      ? text.slice(0, at) + standIns.get(value)! + text.slice(at + value.length)
      : text
  return {
    secrets: [...secrets.values()],
    apply: (text, path) => replaceDistinctive(findCandidates(text, path).reduce(replaceShort, text)),
  }
}

/** Matches a value unless it is a part of a longer word. An escape such as \n or %20 before it ends a word. */
export const asWholeWord = (...values: string[]): RegExp =>
  new RegExp(
    String.raw`(?<=^|[^A-Za-z\d]|\\[nrt]|%[\dA-F]{2})(?:${values.map((value) => value.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&')).join('|')})(?![A-Za-z\d])`,
    'g',
  )

function replacerOf(standIns: ReadonlyMap<string, string>, shortest: number): (text: string) => string {
  const values = [...standIns.keys()].filter(({ length }) => length >= shortest).sort((a, b) => b.length - a.length)
  const pattern = asWholeWord(...values)
  return (text) => (values.length === 0 ? text : text.replaceAll(pattern, (value) => standIns.get(value)!))
}
