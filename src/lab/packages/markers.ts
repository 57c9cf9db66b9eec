import { compare, valid } from '@renovatebot/pep440'
import { PYTHON_VERSION } from '../../contract/container.ts'
import { normalisePackageName } from './requirement.ts'

/** The values for the sandbox's Python. */
const HERE: Record<string, string> = {
  os_name: 'posix',
  sys_platform: 'linux',
  platform_system: 'Linux',
  platform_machine: 'x86_64',
  platform_release: '',
  platform_version: '',
  implementation_name: 'cpython',
  platform_python_implementation: 'CPython',
  python_version: '3.14',
  python_full_version: PYTHON_VERSION,
  implementation_version: PYTHON_VERSION,
}
const TOKEN =
  /\s*(?:(?<text>"[^"]*"|'[^']*')|(?<word>[A-Za-z_][\w.]*)|(?<operator>~=|===?|!=|<=?|>=?)|(?<bracket>[()]))/y

type Token = { kind: 'text' | 'word' | 'operator' | 'bracket'; value: string }

/**
 * Evaluates a marker such as `python_version < "3.9" and extra == "redis"` for the sandbox. An invalid marker counts as
 * true, because pip would then request the package. Source:
 * https://packaging.python.org/en/latest/specifications/dependency-specifiers/#environment-markers
 *
 * `python`: another version to evaluate it for, such as 3.9. Its last release is assumed.
 */
export function evaluateMarker(marker: string, extras: readonly string[] = [], python?: string): boolean {
  if (marker === '') return true
  const versions = python && { python_version: python, python_full_version: `${python}.99` }
  return (extras.length === 0 ? [''] : extras).some((extra) => {
    const reader = new Reader(tokensOf(marker), { ...HERE, ...versions, extra })
    const answer = reader.either()
    return reader.isDone ? answer : true
  })
}

function tokensOf(marker: string): Token[] {
  const tokens: Token[] = []
  TOKEN.lastIndex = 0
  for (let match = TOKEN.exec(marker); match; match = TOKEN.exec(marker)) {
    const [kind, value] = Object.entries(match.groups!).find(([, found]) => found !== undefined) as [
      Token['kind'],
      string,
    ]
    tokens.push({ kind, value: kind === 'text' ? value.slice(1, -1) : value })
  }
  return tokens
}

/** The deepest nesting of brackets. A marker with more counts as invalid. */
const MAX_NESTING_DEPTH = 50

class Reader {
  #at = 0
  #depth = 0
  readonly #tokens: readonly Token[]
  readonly #here: Record<string, string>

  constructor(tokens: readonly Token[], here: Record<string, string>) {
    this.#tokens = tokens
    this.#here = here
  }

  get isDone(): boolean {
    return this.#at === this.#tokens.length
  }

  either(): boolean {
    let answer = this.#both()
    while (this.#takes('or')) answer = this.#both() || answer
    return answer
  }

  #both(): boolean {
    let answer = this.#one()
    while (this.#takes('and')) answer = this.#one() && answer
    return answer
  }

  #one(): boolean {
    if (this.#depth === MAX_NESTING_DEPTH || !this.#takes('(')) return this.#comparison()
    this.#depth++
    const answer = this.either()
    this.#depth--
    this.#takes(')')
    return answer
  }

  #comparison(): boolean {
    const left = this.#next()
    const operator = this.#takes('not') ? `not ${this.#next().value}` : this.#next().value
    const right = this.#next()
    return holds(this.#valueOf(left, right), operator, this.#valueOf(right, left))
  }

  /** Extras are compared like package names. */
  #valueOf({ kind, value }: Token, other: Token): string {
    if (kind === 'word') return this.#here[value] ?? ''
    return other.value === 'extra' ? normalisePackageName(value) : value
  }

  #next(): Token {
    return this.#tokens[this.#at++] ?? { kind: 'text', value: '' }
  }

  #takes(word: string): boolean {
    const { kind, value } = this.#tokens[this.#at] ?? { kind: 'text', value: '' }
    if (kind === 'text' || value !== word) return false
    this.#at++
    return true
  }
}

function holds(left: string, operator: string, right: string): boolean {
  if (operator === 'in') return right.includes(left)
  if (operator === 'not in') return !right.includes(left)
  const order = valid(left) && valid(right) ? compare(left, right) : left < right ? -1 : left > right ? 1 : 0
  switch (operator) {
    case '==':
    case '===':
      return order === 0
    case '!=':
      return order !== 0
    case '<':
      return order < 0
    case '<=':
      return order <= 0
    case '>':
      return order > 0
    default:
      return order >= 0
  }
}
