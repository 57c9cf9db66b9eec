import { parsePromDuration } from '../../promql/literals.ts'
import { compile } from '../../re2/regexp.ts'
import { BUILTINS, queryEscape, wrongType } from './builtins.ts'
import type { TemplateFunction } from './execute.ts'
import { humanize, humanize1024, humanizeDuration, humanizePercentage, humanizeTimestamp } from './humanize.ts'
import { getGoTypeName, type Struct, type Value } from './value.ts'

/** What the functions of a template know of their moment. `time`: in ms. `query`: the samples of an expression then. */
export interface TemplateContext {
  time: number
  externalUrl: string
  query(expression: string): Value[]
}

function toNumber(value: Value): number {
  if (typeof value === 'number' || typeof value === 'bigint') return Number(value)
  if (typeof value !== 'string') throw new Error(`can't convert ${getGoTypeName(value)} to float`)
  if (/^[-+]?(inf(inity)?|nan)$/i.test(value))
    return /nan/i.test(value) ? NaN : value.startsWith('-') ? -Infinity : Infinity
  if (!/^[-+]?(\d+\.?\d*|\.\d+)(e[-+]?\d+)?$/i.test(value))
    throw new Error(`strconv.ParseFloat: parsing ${JSON.stringify(value)}: invalid syntax`)
  return Number(value)
}

const toText = (value: Value): string => (typeof value === 'string' ? value : wrongType('string', value))
const toSamples = (value: Value): Struct[] =>
  Array.isArray(value) ? (value as Struct[]) : wrongType('template.queryResult', value)
const toLabels = (sample: Value): Map<string, Value> =>
  typeof sample === 'object' && sample !== null && 'Labels' in sample
    ? (sample.Labels as Map<string, Value>)
    : wrongType('*template.sample', sample)

const ofNumber = (compute: (value: number) => Value): TemplateFunction => ({
  takes: [1, 1],
  run: (value) => compute(toNumber(value!)),
})
const ofText = (compute: (text: string) => Value): TemplateFunction => ({
  takes: [1, 1],
  run: (text) => compute(toText(text!)),
})

/** Host and port, or null where there is no port. */
function split(address: string): { host: string; port: string } | null {
  const { bracketed, host, port } =
    /^(?:\[(?<bracketed>[^\]]*)\]|(?<host>[^:]*)):(?<port>[^:]*)$/.exec(address)?.groups ?? {}
  return port === undefined ? null : { host: bracketed ?? host!, port }
}

function stripDomain(address: string): string {
  const { host, port } = split(address) ?? { host: address, port: '' }
  if (/^\d+(\.\d+){3}$/.test(host) || host.includes(':')) return address
  return host.split('.')[0]! + (port === '' ? '' : `:${port}`)
}

/** Independent of the moment. Source: https://prometheus.io/docs/prometheus/latest/configuration/template_reference/ */
const PLAIN: Record<string, TemplateFunction> = {
  ...BUILTINS,
  humanize: ofNumber(humanize),
  humanize1024: ofNumber(humanize1024),
  humanizeDuration: ofNumber(humanizeDuration),
  humanizePercentage: ofNumber(humanizePercentage),
  humanizeTimestamp: ofNumber(humanizeTimestamp),
  toTime: ofNumber(humanizeTimestamp),
  toDuration: ofNumber(humanizeDuration),
  title: ofText((text) =>
    text.replace(/[\p{L}\p{N}][\p{L}\p{M}\p{N}'’_]*/gu, (word) => word[0]!.toUpperCase() + word.slice(1)),
  ),
  toUpper: ofText((text) => text.toUpperCase()),
  toLower: ofText((text) => text.toLowerCase()),
  safeHtml: ofText((text) => text),
  urlQueryEscape: ofText(queryEscape),
  graphLink: ofText((expression) => `/graph?g0.expr=${queryEscape(expression)}&g0.tab=0`),
  tableLink: ofText((expression) => `/graph?g0.expr=${queryEscape(expression)}&g0.tab=1`),
  stripPort: ofText((address) => split(address)?.host ?? address),
  stripDomain: ofText(stripDomain),
  parseDuration: ofText((text) => {
    const [, sign, size = ''] = /^(-?)(.*)$/.exec(text)!
    const ms = size === '0' ? 0 : parsePromDuration(size)
    if (ms === null) throw new Error(`not a valid duration string: ${JSON.stringify(text)}`)
    return (sign === '-' ? -ms : ms) / 1000
  }),
  match: { takes: [2, 2], run: (pattern, text) => compile(toText(pattern!)).occursIn(toText(text!)) },
  reReplaceAll: {
    takes: [3, 3],
    run: (pattern, replacement, text) => compile(toText(pattern!)).replaceAll(toText(text!), toText(replacement!)),
  },
  first: { takes: [1, 1], run: (samples) => toSamples(samples!)[0] ?? none() },
  label: { takes: [2, 2], run: (name, sample) => toLabels(sample!).get(toText(name!)) ?? '' },
  value: { takes: [1, 1], run: (sample) => (toLabels(sample!), (sample as Struct)['Value']!) },
  strvalue: { takes: [1, 1], run: (sample) => toLabels(sample!).get('__value__') ?? '' },
  sortByLabel: {
    takes: [2, 2],
    run: (name, samples) =>
      [...toSamples(samples!)].sort((a, b) => order(toLabels(a).get(toText(name!)), toLabels(b).get(toText(name!)))),
  },
  args: { takes: [0, Infinity], run: (...values) => new Map(values.map((value, i) => [`arg${i}`, value])) },
}

function none(): never {
  throw new Error('first() called on vector with no elements')
}
const order = (a: Value = '', b: Value = ''): number => (a! < b! ? -1 : a! > b! ? 1 : 0)

const OF_MOMENT = ['query', 'now', 'externalURL', 'pathPrefix'] as const

export const isFunction = (name: string): boolean =>
  Object.hasOwn(PLAIN, name) || (OF_MOMENT as readonly string[]).includes(name)

export function createTemplateFunctions({
  time,
  externalUrl,
  query,
}: TemplateContext): ReadonlyMap<string, TemplateFunction> {
  const own: Record<(typeof OF_MOMENT)[number], TemplateFunction> = {
    query: ofText(query),
    now: { takes: [0, 0], run: () => time / 1000 },
    externalURL: { takes: [0, 0], run: () => externalUrl },
    pathPrefix: { takes: [0, 0], run: () => new URL(externalUrl).pathname.replace(/\/$/, '') },
  }
  return new Map(Object.entries({ ...PLAIN, ...own }))
}
