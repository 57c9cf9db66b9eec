import { patternProblem } from '../../protocols/re2/regexp.ts'
import type { Condition, NginxConfig, Scope, Step } from './config.ts'
import { ConfigError, type Directive, type Place } from './syntax.ts'
import { requireArgs, requireBlock } from './values.ts'

/** Reads the directives of the rewrite module. Source: https://nginx.org/en/docs/http/ngx_http_rewrite_module.html */

/** Something that a lab does differently from nginx. */
export interface Remark {
  place: Place
  message: string
}

/** `defined`: the names of variables. `used`: the directives whose arguments may have some. */
export interface ConfigReadState {
  config: NginxConfig
  remarks: Remark[]
  defined: Set<string>
  used: Directive[]
}

const NEVER = '$a'

/**
 * The pattern after `~` or `~*`, with which `sign` begins. A lab matches with RE2, in linear time, where nginx has PCRE.
 */
export function readRegexPattern(
  place: Place,
  sign: string,
  rest: string,
  { remarks, defined }: ConfigReadState,
): string {
  const written = sign.replace(/^~\*?/, '') + rest
  const pattern = (sign.startsWith('~*') ? '(?i)' : '') + written
  for (const [, name] of written.matchAll(/\(\?P?<(\w+)>/g)) defined.add(name!.toLowerCase())
  const problem = patternProblem(written)
  if (problem === null) return pattern
  remarks.push({
    place,
    message: `${written} never matches in a lab (${problem}). Write it without lookarounds and back references`,
  })
  return NEVER
}

export const isAbsoluteUrl = (text: string): boolean => /^(https?:\/\/|\$scheme)/.test(text)

/** null if the directive belongs to another module. */
export function readStep(
  directive: Directive,
  reading: ConfigReadState,
  readInner: (block: Directive[]) => Scope,
): Step | null {
  switch (directive.name) {
    case 'return': {
      const [first, text] = requireArgs(directive, 1, 2)
      if (/^\d{1,3}$/.test(first)) return { kind: 'return', status: Number(first), ...(text !== undefined && { text }) }
      if (text === undefined && isAbsoluteUrl(first)) return { kind: 'return', status: 302, text: first }
      throw new ConfigError(directive, `invalid return code "${first}"`)
    }
    case 'rewrite': {
      const [pattern, replacement, flag = ''] = requireArgs(directive, 2, 3)
      if (!/^(last|break|redirect|permanent|)$/.test(flag))
        throw new ConfigError(directive, `invalid parameter "${flag}"`)
      return { kind: 'rewrite', pattern: readRegexPattern(directive, '~', pattern, reading), replacement, flag }
    }
    case 'set': {
      const [variable, value] = requireArgs(directive, 2)
      if (!/^\$\w+$/.test(variable)) throw new ConfigError(directive, `invalid variable name "${variable}"`)
      const name = variable.slice(1).toLowerCase()
      reading.defined.add(name)
      return { kind: 'set', name, value }
    }
    case 'break':
      return { kind: 'break' }
    case 'if':
      return { kind: 'if', condition: readCondition(directive, reading), scope: readInner(requireBlock(directive)) }
    default:
      return null
  }
}

function readCondition(directive: Directive, reading: ConfigReadState): Condition {
  const words = [...requireArgs(directive, 1, Infinity)]
  const wrong = new ConfigError(directive, `invalid condition "${words[0]}"`)
  if (!words[0]!.startsWith('(') || !words.at(-1)!.endsWith(')')) throw wrong
  if (words[0] === '(') words.shift()
  else words[0] = words[0]!.slice(1)
  const last = words.pop()!
  if (last !== ')') words.push(last.slice(0, -1))
  const [first = '', second = '', right = ''] = words
  if (words.length === 1 && first.startsWith('$')) return { operator: '', isNegated: false, left: first, right }
  if (words.length === 2 && /^!?-[fdex]$/.test(first)) {
    const operator = first.slice(-2).replace('x', 'f') as Condition['operator']
    return { operator, isNegated: first.startsWith('!'), left: second, right }
  }
  if (words.length !== 3 || !/^!?(=|~\*?)$/.test(second)) throw wrong
  const sides = { isNegated: second.startsWith('!'), left: first }
  return second.endsWith('=')
    ? { ...sides, operator: '=', right }
    : { ...sides, operator: '~', right: readRegexPattern(directive, second.replace('!', ''), right, reading) }
}
