import { isRecord } from '../../lib/is-record.ts'
import { escapeForFString, quotePython, type PartWriter } from '../../lib/python-codegen.ts'
import type { DrawableValue } from './drawn-values.ts'
import { isIdKey, keyOf, looksGenerated, subjectOf, type Leaf } from './generated-values.ts'
import { collectionOf, findOffer, isSmallNumber, listOffers, subjectAt, type Offer, type Slot } from './offers.ts'
import { escapePattern, HELPERS } from './python.ts'
import type { Send } from './steps.ts'

/** Python's keywords, and the names that a written check uses itself. */
const TAKEN =
  `and as assert async await break class continue def del elif else except finally for from global if import in
  is lambda nonlocal not or pass raise return try while with yield any int json len max range re set sorted str sum
  blocks calls count deliveries differences done draw expected ids lab longest point pytest response responses started
  statuses values`.split(/\s+/)

const CONSTANTS: Record<string, string> = { true: 'True', false: 'False', null: 'None' }
const SEPARATORS = '/?=&; '

/** A value that a request has sent, and the variable that stands for it, if one does. */
interface SentValue extends Slot {
  send: Send
  variable: { name: string; value: string | number } | undefined
}

/** The variables of a check that is being written: values that it draws, and those that it takes from responses. */
export class Variables {
  readonly #names = new Set([...TAKEN, ...Object.keys(HELPERS)])
  readonly #varying: readonly string[]
  readonly #drawn: (DrawableValue & { name: string })[]
  readonly #offers: Offer[] = []
  readonly #taken = new Map<Offer, string>()
  readonly #sent: SentValue[] = []

  /** `varying`: further keys whose values the services generate. */
  constructor(drawn: readonly DrawableValue[], varying: readonly string[]) {
    this.#drawn = drawn.map((one) => ({ ...one, name: this.freeName(one.key) }))
    this.#varying = varying
  }

  freeName(wanted: string): string {
    const words = wanted.toLowerCase().match(/[a-z\d]+/g) ?? ['value']
    const base = words.join('_').replace(/^\d/, '_$&')
    let name = base
    for (let number = 2; this.#names.has(name); number++) name = `${base}_${number}`
    this.#names.add(name)
    return name
  }

  listDraws = (): string[] => this.#drawn.map(({ name, draw }) => `${name} = ${draw}`)

  /** The lines that take values from a request's response. They are known once the later requests are written. */
  listTaken = (send: Send): string[] =>
    [...this.#taken].flatMap(([offer, name]) => (offer.send === send ? `${name} = ${offer.expression}` : []))

  /** Lets later requests use the values of a response, except those that only repeat what was sent. */
  offer(send: Send): void {
    const offers = listOffers(send, this.#isGenerated)
    this.#offers.push(...offers.filter(({ value, subject }) => !this.#findSent(value, subject, send)))
  }

  /** Writes the parts of a request. `inside` writes the inside of an f-string. */
  writerFor(send: Send): PartWriter & { inside(text: string): string } {
    const inside = (text: string, key = ''): string => this.#inside(text, key, send)
    return {
      inside,
      text(text, key) {
        const written = inside(text, key)
        return written === escapeForFString(text) ? quotePython(text) : `f"${written}"`
      },
      value: (value, key) => convert(this.#use({ value, key, isInPath: false }, send, false), value),
    }
  }

  /** Writes the JSON of a response as Python, with `...` for generated values that no request has sent. */
  expect(value: unknown, send: Send, path: Leaf['path'] = []): string {
    if (Array.isArray(value)) return `[${value.map((one, i) => this.expect(one, send, [...path, i])).join(', ')}]`
    if (isRecord(value)) {
      const entries = Object.entries(value).flatMap(([key, one]) => {
        const name = this.#expectLeaf(key, undefined, '', send)
        return name === '...' ? [] : `${name}: ${this.expect(one, send, [...path, key])}`
      })
      return `{${entries.join(', ')}}`
    }
    return this.#expectLeaf(value, keyOf(path), subjectAt(path, send), send)
  }

  /** `key` is undefined for the name of a field, which may itself be an id. */
  #expectLeaf(value: unknown, key: string | undefined, subject: string, send: Send): string {
    const literal = CONSTANTS[JSON.stringify(value)] ?? JSON.stringify(value)
    if (typeof value !== 'string' && typeof value !== 'number') return this.#varying.includes(key!) ? '...' : literal
    const drawn = key === undefined ? undefined : this.#findDrawn({ value, key }, false)
    if (drawn) return drawn.name
    const sent = this.#findSent(value, subject, send)
    if (sent) return (key === undefined && !isIdKey(sent.key) ? undefined : convert(sent.variable, value)) ?? literal
    // A number of many digits has lost some of them here.
    const isInexact = typeof value === 'number' && Math.abs(value) > Number.MAX_SAFE_INTEGER
    const isOffered = !isSmallNumber(value) && this.#offers.some((one) => one.isGenerated && one.value === value)
    const isGenerated = key === undefined ? looksGenerated('', value) : this.#isGenerated(key, value)
    return isInexact || isOffered || isGenerated ? '...' : literal
  }

  #isGenerated = (key: string, value: unknown): boolean => this.#varying.includes(key) || looksGenerated(key, value)

  /** A small number counts only in this very request, and as the id of the same kind of thing. */
  #findSent(value: string | number, subject: string, send: Send): SentValue | undefined {
    const isSame = ({ key }: Slot): boolean => (subjectOf(key) || subjectOf(collectionOf(send))) === subject
    return this.#sent.findLast(
      (one) => String(one.value) === String(value) && (!isSmallNumber(value) || (one.send === send && isSame(one))),
    )
  }

  #findDrawn({ value, key }: Pick<Slot, 'value' | 'key'>, isInText: boolean) {
    return this.#drawn.findLast((one) =>
      typeof one.value === 'string'
        ? one.value === value
        : isInText
          ? String(one.value) === value && isIdKey(one.key)
          : one.value === value && one.key === key,
    )
  }

  #use(slot: Slot, send: Send, isInText: boolean): SentValue['variable'] {
    const offer = findOffer(this.#offers, slot, send)
    const variable = offer ? { name: this.#take(offer), value: offer.value } : this.#findDrawn(slot, isInText)
    this.#sent.push({ ...slot, send, variable })
    return variable
  }

  #take(offer: Offer): string {
    const isBare = subjectOf(offer.key) === ''
    const wanted = isBare ? `${collectionOf(offer.send).replace(/s$/, '') || 'created'}_id` : offer.key
    if (!this.#taken.has(offer)) this.#taken.set(offer, this.freeName(wanted))
    return this.#taken.get(offer)!
  }

  /** Variables replace whole words. A token may have separators of its own, so those that are known come first. */
  #inside(text: string, firstKey: string, send: Send): string {
    const [, origin = '', rest = ''] = /^(\w+:\/\/[^/]*)?([^]*)$/.exec(text)!
    const tokens = this.#offers.flatMap(({ value, isGenerated }) =>
      isGenerated && typeof value === 'string' && value.length >= 16 ? escapePattern(value) : [],
    )
    let before = firstKey
    const words = new RegExp([...tokens, `[^${SEPARATORS}]+`].join('|'), 'g')
    const written = rest.replaceAll(words, (word: string, at: number) => {
      const isInPath = rest[at - 1] === '/'
      const variable = this.#use({ value: word, key: isInPath ? `${before}_id` : before, isInPath }, send, true)
      before = word
      return variable ? `{${variable.name}}` : escapeForFString(word)
    })
    return escapeForFString(origin) + written
  }
}

/** A variable in the type that the recorded value had. */
function convert(variable: SentValue['variable'], value: string | number): string | undefined {
  if (variable === undefined || typeof variable.value === typeof value) return variable?.name
  return `${typeof value === 'string' ? 'str' : 'int'}(${variable.name})`
}
