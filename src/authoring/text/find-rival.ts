import { slug } from '../../course/lesson/slug.ts'

/** Something that a link could lead to. */
export interface Candidate {
  name: string
  /** What else describes it, such as a request's address or a function's source. */
  details: string
}

const FILLERS = new Set('a an the of to for in on at is are it its and with from by as'.split(' '))
/** What any link may say, whatever its target. */
const VAGUE = new Set(
  stemsOf(
    'send try ask request look show see open click read run again once more now this that these them here one another line your',
  ),
)

/** Returns the words that carry meaning, without their endings. `showOrder` and `show_order` are two words each. */
function stemsOf(text: string): string[] {
  return slug(text.replace(/(?<=\p{Ll})(?=\p{Lu})/gu, ' '))
    .split('-')
    .filter((word) => word !== '' && !FILLERS.has(word))
    .map((word) => word.replace(/(?<=...)(ing|ed|es|e|s)$/, ''))
}

const isWithin = (some: string[], all: string[]): boolean => some.length > 0 && some.every((one) => all.includes(one))

/** [D63] Returns the candidate that a link's words describe clearly better than they describe its own target. */
export function findRival(words: string, own: Candidate, others: readonly Candidate[]): Candidate | undefined {
  const bare = words.replace(/[`()]/g, '')
  if (bare === own.name) return undefined
  const said = stemsOf(words)
  const known = stemsOf(`${own.name} ${own.details}`)
  const telling = said.filter((stem) => !VAGUE.has(stem))
  const isUnrelated = !said.some((stem) => known.includes(stem))
  const isNamed = isWithin(stemsOf(own.name), said)
  return (
    others.find(({ name }) => name !== '' && name === bare) ??
    others.find(({ name }) => !isNamed && isWithin(stemsOf(name), said) && !isWithin(stemsOf(name), known)) ??
    others.find(({ name, details }) => !isNamed && isUnrelated && isWithin(telling, stemsOf(`${name} ${details}`)))
  )
}
