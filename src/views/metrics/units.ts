import { durationText } from '../reducers/index.ts'

/** Four digits at most: 0.0123, 12.34, 1235; a value that is no number by its name. */
export function plainText(value: number, decimals?: number | null): string {
  if (!Number.isFinite(value)) return Number.isNaN(value) ? 'NaN' : value > 0 ? '∞' : '-∞'
  if (decimals !== undefined && decimals !== null) return value.toFixed(Math.max(0, Math.min(20, decimals)))
  return String(Math.abs(value) >= 1000 ? Math.round(value) : Number(value.toPrecision(4)))
}

/** Divides by `base` until few digits are left: 12.3 K. */
function scaled(value: number, base: number, names: readonly string[], decimals?: number | null): string {
  if (!Number.isFinite(value)) return plainText(value)
  let at = 0
  let rest = value
  while (Math.abs(rest) >= base && at < names.length - 1) {
    rest /= base
    at++
  }
  return `${plainText(decimals === undefined || decimals === null ? Number(rest.toPrecision(3)) : rest, decimals)}${names[at] === '' ? '' : ` ${names[at]}`}`
}

const SHORT = ['', 'K', 'Mil', 'Bil', 'Tri']
const SI = ['', 'k', 'M', 'G', 'T', 'P']
const IEC = ['', 'Ki', 'Mi', 'Gi', 'Ti', 'Pi']

const time =
  (ns: number) =>
  (value: number): string =>
    Number.isFinite(value)
      ? `${value < 0 ? '-' : ''}${value === 0 ? '0 s' : durationText(Math.abs(value) * ns)}`
      : plainText(value)
const counted =
  (unit: string) =>
  (value: number, decimals?: number | null): string =>
    `${scaled(value, 1000, SHORT, decimals)} ${unit}`
const sized =
  (base: number, names: readonly string[], unit: string) =>
  (value: number, decimals?: number | null): string =>
    scaled(
      value,
      base,
      names.map((name) => name + unit),
      decimals,
    )

type Format = (value: number, decimals?: number | null) => string

/**
 * Grafana's names of units that dashboards of services use. Source:
 * https://github.com/grafana/grafana/blob/main/packages/grafana-data/src/valueFormats/categories.ts
 */
const UNITS: Record<string, Format> = {
  none: plainText,
  short: (value, decimals) => scaled(value, 1000, SHORT, decimals),
  sishort: (value, decimals) => scaled(value, 1000, SI, decimals),
  string: plainText,
  locale: plainText,
  percent: (value, decimals) =>
    `${plainText(decimals === undefined || decimals === null ? Number(value.toPrecision(3)) : value, decimals)} %`,
  percentunit: (value, decimals) =>
    `${plainText(decimals === undefined || decimals === null ? Number((value * 100).toPrecision(3)) : value * 100, decimals)} %`,
  ns: time(1),
  µs: time(1e3),
  us: time(1e3),
  ms: time(1e6),
  s: time(1e9),
  m: time(60e9),
  h: time(3600e9),
  d: time(86_400e9),
  dtdurations: time(1e9),
  dtdurationms: time(1e6),
  clocks: time(1e9),
  clockms: time(1e6),
  bytes: sized(1024, IEC, 'B'),
  decbytes: sized(1000, SI, 'B'),
  kbytes: (value, decimals) => UNITS['bytes']!(value * 1024, decimals),
  mbytes: (value, decimals) => UNITS['bytes']!(value * 1024 ** 2, decimals),
  gbytes: (value, decimals) => UNITS['bytes']!(value * 1024 ** 3, decimals),
  bits: sized(1024, IEC, 'b'),
  decbits: sized(1000, SI, 'b'),
  Bps: sized(1000, SI, 'B/s'),
  binBps: sized(1024, IEC, 'B/s'),
  bps: sized(1000, SI, 'b/s'),
  binbps: sized(1024, IEC, 'b/s'),
  reqps: counted('req/s'),
  rps: counted('reads/s'),
  wps: counted('writes/s'),
  iops: counted('io/s'),
  ops: counted('ops/s'),
  cps: counted('c/s'),
  eps: counted('events/s'),
  mps: counted('msg/s'),
  reqpm: counted('req/min'),
  opm: counted('ops/min'),
  cpm: counted('c/min'),
  rpm: counted('reads/min'),
  wpm: counted('writes/min'),
  hertz: sized(1000, SI, 'Hz'),
  celsius: counted('°C'),
  bool: (value) => (value === 0 ? 'False' : 'True'),
  bool_yes_no: (value) => (value === 0 ? 'No' : 'Yes'),
  bool_on_off: (value) => (value === 0 ? 'Off' : 'On'),
  currencyUSD: (value, decimals) => `$${scaled(value, 1000, SHORT, decimals)}`,
  currencyEUR: (value, decimals) => `€${scaled(value, 1000, SHORT, decimals)}`,
}

/** How values of a unit are written. An unknown one stands after its value, as it does in Grafana. */
export function createValueFormatter(unit: string, decimals?: number | null): (value: number) => string {
  const known = Object.hasOwn(UNITS, unit) ? UNITS[unit] : undefined
  if (known) return (value) => known(value, decimals)
  const [, kind, text = ''] = /^(prefix|suffix|si|count|currency|time):(.*)$/s.exec(unit) ?? []
  if (kind === 'prefix' || kind === 'currency') return (value) => `${text}${plainText(value, decimals)}`
  if (kind === 'si') return (value) => sized(1000, SI, text)(value, decimals)
  return (value) => `${scaled(value, 1000, SHORT, decimals)}${unit === '' ? '' : ` ${kind ? text : unit}`}`
}
