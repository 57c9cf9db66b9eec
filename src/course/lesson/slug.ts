import { crc32 } from '../../lib/crc32.ts'
import { listWords } from '../../lib/words.ts'

/** [D70] The name that links use, in any script: "Create an order" -> create-an-order, "Узнать цену" -> узнать-цену. */
export const slug = (text: string): string => listWords(text).join('-')

/** "Créer" -> "Creer". Marks on other letters than a to z stay, because й is not и. */
export const withoutAccents = (text: string): string =>
  text
    .normalize('NFKD')
    .replace(/(?<=[a-z\d])\p{M}+/giu, '')
    .normalize()

/** For where only a to z and digits may stand, such as a lesson's folder. Different texts can give the same, or ''. */
export const asciiSlug = (text: string): string =>
  text
    .normalize('NFKD')
    .toLowerCase()
    .replace(/[\u0300-\u036f'’`]/g, '')
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-+|-+$/g, '')

/** Whether `asciiSlug` would lose letters of the text. */
const hasOtherLetters = (text: string): boolean => /[^a-z\d-]/.test(slug(withoutAccents(text)))

/** Like `asciiSlug`, with a checksum in place of the letters that it loses. `most`: the length without that. */
export function distinctAsciiSlug(text: string, most: number): string {
  const checksum = hasOtherLetters(text) ? crc32(new TextEncoder().encode(slug(text))).toString(36) : ''
  return [asciiSlug(text).slice(0, most), checksum].filter((part) => part !== '').join('-')
}

/** Finds the name that a link or a condition means. It may leave out accents and other letters if only one name fits. */
export function findBySlug(written: string, names: readonly string[]): string | undefined {
  const shortened = names.filter((name) => asciiSlug(name) === written)
  return names.find((name) => slug(name) === written.normalize()) ?? (shortened.length === 1 ? shortened[0] : undefined)
}

/**
 * [D71] Returns a function that gives each title of a text its id, in the text's order. An id with other letters than a
 * to z also has a `formerId` without them, which stored ticks and shared addresses may still use.
 */
export function createIdMaker(untitled: string): (title: string) => { id: string; formerId?: string } {
  const counts = new Map<string, number>()
  const numbered = (name: string): string => {
    const count = (counts.get(name) ?? 0) + 1
    counts.set(name, count)
    return count === 1 ? name : `${name}-${count}`
  }
  return (title) => {
    const id = numbered(asciiSlug(title) || untitled)
    return hasOtherLetters(title) ? { id: numbered(slug(title)), formerId: id } : { id }
  }
}
