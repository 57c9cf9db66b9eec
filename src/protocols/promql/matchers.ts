import type { Labels } from './labels.ts'
import { compileLabelPattern } from './patterns.ts'

export type MatchOperator = '=' | '!=' | '=~' | '!~'

/** One condition of a selector, such as `job=~"api.*"`. */
export interface Matcher {
  name: string
  operator: MatchOperator
  value: string
  matches(value: string): boolean
}

/** Throws a PromqlError if the regular expression is invalid. */
export function matcher(name: string, operator: MatchOperator, value: string): Matcher {
  const pattern = operator.endsWith('~') ? compileLabelPattern(value) : null
  const isMet = pattern ? pattern.matches : (text: string) => text === value
  return { name, operator, value, matches: operator.startsWith('!') ? (text) => !isMet(text) : isMet }
}

export const isSelected = (labels: Labels, matchers: readonly Matcher[]): boolean =>
  matchers.every(({ name, matches }) => matches(labels.get(name)))
