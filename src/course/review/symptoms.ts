import type { Action } from '../../contract/review.ts'
import { isRecord } from '../../lib/is-record.ts'
import { parseJson } from '../../lib/parse-json.ts'
import { compareOutcomes, type EffectComparison } from './compare.ts'
import { NO_RESPONSE, RESPONSE, TIME, type Observation } from './summarise-effects.ts'
import type { Outcome } from './trial.ts'

/** What callers notice about a change, in a form that does not depend on the steps that show it. */
export type Symptom =
  /** A status of 0 stands for no response. */
  | { kind: 'status'; route: string; from: number; to: number }
  /** `name` is '' if the body is not a JSON object. */
  | { kind: 'field'; route: string; name: string }
  | { kind: 'effect'; what: string; how: 'more' | 'fewer' | 'other' }
  | { kind: 'header'; route: string; name: string }
  | { kind: 'time'; route: string; how: 'longer' | 'shorter' }

const HEADER = 'Header '

/** Whatever follows the first segment may be an ID. */
export function routeOf(action: Action): string {
  if (action.do !== 'send') return ''
  const [, host = '', first = '/', rest] = /^\w+:\/\/([^:/]*)[^/]*(\/[^/?]*)?(\/[^?])?/.exec(action.request.url) ?? []
  return `\`${action.request.method} ${first}${rest ? '/…' : ''}\` on \`${host}\``
}

export function describeSymptom(symptom: Symptom): string {
  const status = (code: number): string => (code === 0 ? NO_RESPONSE : String(code))
  switch (symptom.kind) {
    case 'status':
      return `${symptom.route} gets ${status(symptom.to)} instead of ${status(symptom.from)}`
    case 'field':
      return `${symptom.route} succeeds, but ${symptom.name ? `\`${symptom.name}\` in its body` : 'its body'} differs`
    case 'header':
      return `${symptom.route} keeps its status, but the header \`${symptom.name}\` differs`
    case 'time':
      return `${symptom.route} takes ${symptom.how === 'longer' ? 'longer' : 'less time'}`
    case 'effect': {
      const what = symptom.what[0]!.toLowerCase() + symptom.what.slice(1)
      return symptom.how === 'other' ? `There are as many ${what}, but they differ` : `There are ${symptom.how} ${what}`
    }
  }
}

/** Returns the symptoms of each step, the most telling first. */
export function findSymptoms(actions: readonly Action[], main: Outcome, branch: Outcome): Symptom[][] {
  return compareOutcomes(main, branch).map((rows, i) => {
    const route = routeOf(actions[i]!)
    const ms = ({ steps }: Outcome): number => timeOf(steps[i]?.effects ?? [])
    const differing = rows.filter(({ differs }) => differs)
    const ofResponse = differing.filter(({ what }) => what === RESPONSE).flatMap((row) => compareResponses(route, row))
    const isSameStatus = !ofResponse.some(({ kind }) => kind === 'status')
    const others = differing.flatMap(({ what, main: before, branch: after }): Symptom[] => {
      if (what === RESPONSE) return []
      if (what === TIME) return [{ kind: 'time', route, how: ms(branch) > ms(main) ? 'longer' : 'shorter' }]
      if (what.startsWith(HEADER))
        return isSameStatus ? [{ kind: 'header', route, name: what.slice(HEADER.length) }] : []
      const surplus = expand(after).length - expand(before).length
      return [{ kind: 'effect', what, how: surplus > 0 ? 'more' : surplus < 0 ? 'fewer' : 'other' }]
    })
    return [...ofResponse, ...others.sort((a, b) => Number(a.kind === 'time') - Number(b.kind === 'time'))]
  })
}

/** [DF3] The same in the words of a question's options. */
export const listSymptoms = (actions: readonly Action[], main: Outcome, branch: Outcome): string[] => [
  ...new Set(findSymptoms(actions, main, branch).flat().map(describeSymptom)),
]

/** Returns the symptoms that would appear if what a step has brought about were to change. `to` is not yet chosen. */
export function listPossibleSymptoms(action: Action, effects: readonly Observation[]): Symptom[] {
  const route = routeOf(action)
  return effects.flatMap((effect): Symptom[] => {
    if (!('lines' in effect)) return [{ kind: 'time', route, how: effect.ms > 500 ? 'shorter' : 'longer' }]
    if (effect.isDetail) return [{ kind: 'header', route, name: effect.what.slice(HEADER.length) }]
    if (effect.what !== RESPONSE)
      return (['more', 'fewer', 'other'] as const).map((how) => ({ kind: 'effect', what: effect.what, how }))
    return readResponses(effect.lines).flatMap(({ status, body }): Symptom[] => [
      { kind: 'status', route, from: status, to: status },
      ...(isSuccess(status) ? namesIn(body, '').map((name): Symptom => ({ kind: 'field', route, name })) : []),
    ])
  })
}

/** Returns the statuses of a step's responses. */
export const listStatuses = (effects: readonly Observation[]): number[] =>
  effects
    .flatMap((one) => (one.what === RESPONSE && 'lines' in one ? readResponses(one.lines) : []))
    .map((one) => one.status)

const timeOf = (effects: readonly Observation[]): number =>
  Math.max(0, ...effects.map((one) => ('ms' in one ? one.ms : 0)))

const isSuccess = (status: number): boolean => status >= 200 && status < 400

/** Undoes the counting of equal lines. */
const expand = (lines: readonly string[]): string[] =>
  lines.flatMap((line) => {
    const [, times = '1', text = line] = /^(\d+) × (.*)$/s.exec(line) ?? []
    return line === 'none' ? [] : Array<string>(Number(times)).fill(text)
  })

const readResponses = (lines: readonly string[]): { status: number; body: unknown }[] =>
  expand(lines).map((line) => {
    const [, status = '0', text = ''] = /^(\d{3}) ?(.*)$/s.exec(line) ?? []
    return { status: Number(status), body: parseJson(text) ?? text }
  })

/** The wording of an error is no symptom: almost any change to a limit alters it. */
function compareResponses(route: string, { main, branch }: EffectComparison): Symptom[] {
  const [before, after] = [readResponses(main), readResponses(branch)]
  const count = (all: typeof before, status: number): number => all.filter((one) => one.status === status).length
  const statuses = [...new Set([...before, ...after].map(({ status }) => status))]
  const lost = statuses.filter((status) => count(before, status) > count(after, status))
  const gained = statuses.filter((status) => count(before, status) < count(after, status))
  if (lost.length > 0) return lost.flatMap((from) => gained.map((to): Symptom => ({ kind: 'status', route, from, to })))
  const bodies = (all: typeof before): unknown[] =>
    all.filter(({ status }) => isSuccess(status)).map(({ body }) => body)
  const others = bodies(after)
  const names = bodies(before).flatMap((body, i) => differingNames(body, others[i], ''))
  return [...new Set(names)].map((name) => ({ kind: 'field', route, name }))
}

/** Returns the names of the innermost fields that differ. */
function differingNames(a: unknown, b: unknown, name: string): string[] {
  if (Array.isArray(a) && Array.isArray(b) && a.length === b.length)
    return a.flatMap((item, i) => differingNames(item, b[i], name))
  if (isRecord(a) && isRecord(b))
    return Object.keys({ ...a, ...b }).flatMap((key) => differingNames(a[key], b[key], key))
  return JSON.stringify(a) === JSON.stringify(b) ? [] : [name]
}

function namesIn(body: unknown, name: string): string[] {
  if (Array.isArray(body)) return [name, ...namesIn(body[0], name)]
  return isRecord(body) ? Object.entries(body).flatMap(([key, value]) => namesIn(value, key)) : [name]
}
