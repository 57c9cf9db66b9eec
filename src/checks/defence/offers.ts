import type { Offers, Token } from '../../contract/defence.ts'
import { isTrafficFault } from '../../contract/faults.ts'
import type { Lab } from '../../contract/lab.ts'
import type { SavedFault } from '../../contract/saved-actions.ts'
import { offeredFaults } from '../../course/review/offered-faults.ts'
import { canonicalJson } from '../../lib/canonical-json.ts'
import { isRecord } from '../../lib/is-record.ts'
import { parseJson } from '../../lib/parse-json.ts'

/** A page can show no more. */
const MAX = { faults: 10, tokensOfAKind: 3, tokens: 16 }

type Fault = Omit<SavedFault, 'name'>

/** [DF3] Collects the tokens and faults that the lab's scripts use, so that candidates have them too. */
export class OfferList {
  readonly #usual: SavedFault[]
  readonly #faults: SavedFault[] = []
  /** Tokens of one kind differ only in their subject, so one can stand for another. */
  readonly #tokens = new Map<string, Token[]>()

  constructor(saved: readonly SavedFault[], lab: Lab) {
    this.#usual = offeredFaults(saved, lab)
  }

  get offers(): Offers {
    return { tokens: [...this.#tokens.values()].flat(), faults: [...this.#faults] }
  }

  /** Returns a fault under its offered name; null if it is not offered. */
  fault({ spec, scope }: Fault): SavedFault | null {
    const all = [...this.#usual, ...this.#faults]
    const known = all.find((one) => canonicalJson([one.spec, one.scope]) === canonicalJson([spec, scope]))
    if (known) return known
    const fault = { name: nameFault({ spec, scope }), spec, scope }
    if (!isTrafficFault(spec.type) || this.#faults.length >= MAX.faults || all.some(({ name }) => name === fault.name))
      return null
    this.#faults.push(fault)
    return fault
  }

  /** Returns a function that gives an offered token for each of one script's; null if there is none. */
  tokensOfScript(): (value: string, isRefused: boolean) => string | null {
    const chosen = new Map<string, string | null>()
    return (value, isRefused) => {
      if (!chosen.has(value)) chosen.set(value, this.#token(value, isRefused, new Set(chosen.values())))
      return chosen.get(value)!
    }
  }

  #token(value: string, isRefused: boolean, used: ReadonlySet<string | null>): string | null {
    const claims = readClaims(value)
    const kind = canonicalJson([claims ? { ...claims, sub: 'sub' in claims } : value, isRefused])
    const tokens = this.#tokens.get(kind) ?? []
    const unused = tokens.filter((one) => !used.has(one.value))
    const known = unused.find((one) => one.value === value) ?? unused[0]
    if (known) return known.value
    if (tokens.length >= MAX.tokensOfAKind || this.offers.tokens.length >= MAX.tokens) return tokens[0]?.value ?? null
    const words = claims ? Object.entries(claims).map(describeClaim).join(', ') : value.slice(0, 40)
    this.#tokens.set(kind, [...tokens, { name: `${words}${isRefused ? ' (gets 401)' : ''}`, value }])
    return value
  }
}

function readClaims(header: string): Record<string, unknown> | null {
  try {
    const claims = parseJson(atob((header.split('.')[1] ?? '').replaceAll('-', '+').replaceAll('_', '/')))
    return isRecord(claims) ? claims : null
  } catch {
    return null
  }
}

function describeClaim([name, value]: [string, unknown]): string {
  const date = new Date(name === 'exp' && typeof value === 'number' ? value * 1000 : NaN)
  return `${name} ${Number.isNaN(date.getTime()) ? JSON.stringify(value) : date.getUTCFullYear()}`
}

function nameFault({ spec: { type, ...parameters }, scope: { from, to, ...rest } }: Fault): string {
  const details = Object.entries({ ...parameters, ...rest }).map(([name, value]) => `${name} ${JSON.stringify(value)}`)
  const link = [from && `from ${from}`, to && `to ${to}`].filter(Boolean).join(' ')
  return `${type} ${link}`.trim() + (details.length > 0 ? ` (${details.join(', ')})` : '')
}
