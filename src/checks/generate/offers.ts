import type { Yield } from '../../contract/workload.ts'
import { parseJson } from '../../lib/parse-json.ts'
import { quotePython } from '../../lib/python-codegen.ts'
import { isIdKey, keyOf, listLeaves, subjectOf, type Leaf } from './generated-values.ts'
import { escapePattern } from './python.ts'
import type { Send } from './steps.ts'

/** A value in a response that a later request may use. */
export interface Offer {
  value: string | number
  key: string
  /** The kind of thing that it names, such as "order". */
  subject: string
  isGenerated: boolean
  send: Send
  /** Where it is, in the words of `placeOf`. */
  place: string
  /** The Python that takes it from `response`. */
  expression: string
}

/** A value in a request. A segment of a path has a key such as orders_id, after the segment before it. */
export interface Slot {
  value: string | number
  key: string
  isInPath: boolean
}

/** Such a value may well be the same as another by chance. */
export const isSmallNumber = (value: unknown): boolean => /^\d{1,8}$/.test(String(value))

const placeOf = (one: Yield): string =>
  one.from === 'json' ? `json ${one.path.join()}` : one.from === 'cookie' ? `cookie ${one.cookie}` : one.from

/** The last word of a request's path: "orders" for /users/7/orders/12. */
export const collectionOf = ({ request }: Send): string =>
  request.url
    .split('?')[0]!
    .split('/')
    .slice(3)
    .findLast((segment) => /^\D+$/.test(segment)) ?? ''

/** The kind of thing that a value of a response names. A bare id is that of the object or the collection around it. */
export const subjectAt = (path: Leaf['path'], send: Send): string =>
  path
    .filter((part) => typeof part === 'string' && !/^(data|results?|items)$/.test(part))
    .map((part) => subjectOf(String(part)))
    .findLast(Boolean) ?? subjectOf(collectionOf(send))

export function listOffers(send: Send, isGenerated: (key: string, value: unknown) => boolean): Offer[] {
  const [outcome] = send.outcomes
  if (send.times > 1 || outcome === undefined || outcome.status >= 400) return []
  const inBody = listLeaves(parseJson(outcome.body)).flatMap(({ path, value }): Offer[] => {
    if (typeof value !== 'number' && (typeof value !== 'string' || value === '')) return []
    const [key, subject] = [keyOf(path), subjectAt(path, send)]
    const expression = `response.json()${path.map((part) => `[${JSON.stringify(part)}]`).join('')}`
    return [
      { value, key, subject, isGenerated: isGenerated(key, value), send, place: `json ${path.join()}`, expression },
    ]
  })
  const inHeaders = outcome.headers.flatMap(([name, text]) => readHeader(name.toLowerCase(), text) ?? [])
  const subject = subjectOf(collectionOf(send))
  return [...inHeaders.map((one) => ({ ...one, subject, isGenerated: true, send })), ...inBody]
}

function readHeader(name: string, text: string): Pick<Offer, 'value' | 'key' | 'place' | 'expression'> | undefined {
  if (name === 'location') {
    const value = /([^/]+)\/?$/.exec(text.split('?')[0]!)?.[1]
    const expression = 'response.headers["location"].split("?")[0].rstrip("/").split("/")[-1]'
    return value === undefined ? undefined : { value, key: 'id', place: 'location', expression }
  }
  const [, key, value] = (name === 'set-cookie' && /^([^=]+)=([^;]+)/.exec(text)) || []
  if (key === undefined || value === undefined) return undefined
  const expression = `re.search(${quotePython(`${escapePattern(key)}=([^;]*)`)}, response.headers["set-cookie"])[1]`
  return { value, key, place: `cookie ${key}`, expression }
}

/** Finds the response from which a request has a value. */
export function findOffer(offers: readonly Offer[], slot: Slot, { uses }: Send): Offer | undefined {
  const isUsed = ({ send, place }: Offer): boolean =>
    uses!.some(({ seq, yields }) => seq === send.seq && yields.some((one) => placeOf(one) === place))
  const isSame = (offer: Offer): boolean => offer.subject === subjectOf(slot.key)
  const isLikely = (offer: Offer): boolean => {
    if (!isSmallNumber(slot.value)) return uses !== undefined || offer.isGenerated || (slot.isInPath && isWrite(offer))
    if (isSame(offer) && (offer.isGenerated || uses)) return true
    if (!isIdKey(slot.key)) return false
    // The id of /checkout may be that of an order, but the id of /orders is not that of a product.
    const isOfAnother = subjectOf(slot.key) !== '' && collectionOf(offer.send).endsWith('s')
    return uses !== undefined || (offer.isGenerated && isWrite(offer) && !isOfAnother)
  }
  const rank = (offer: Offer): number => 2 * Number(isSame(offer)) + Number(isWrite(offer))
  return offers
    .filter((offer) => String(offer.value) === String(slot.value) && (!uses || isUsed(offer)) && isLikely(offer))
    .sort((a, b) => rank(a) - rank(b))
    .at(-1)
}

const isWrite = ({ send }: Offer): boolean => send.request.method !== 'GET'
