import type { Span } from '../../../protocols/otlp/telemetry.ts'

/**
 * What Jaeger remarks on each span of a trace, as it looks for clocks that are wrong: a parent that is not there, an id
 * that came twice, and a span that does not lie within its parent. By default it changes no times. Source: jaeger,
 * cmd/query/app/querysvc/internal/adjuster/clockskew.go
 */
export function computeSpanWarnings(spans: readonly Span[]): (string[] | null)[] {
  const byId = new Map<string, Span>()
  const first = spans.map((span) => !byId.has(span.spanId) && byId.set(span.spanId, span) !== undefined)
  return spans.map((span, i) => {
    if (!first[i]) return ['duplicate span IDs; skipping clock skew adjustment']
    const parent = byId.get(span.parentSpanId)
    if (span.parentSpanId === '') return null
    if (!parent) return [`invalid parent span IDs=${span.parentSpanId}; skipping clock skew adjustment`]
    const skew = skewOf(span, parent)
    return skew === 0n ? null : [`clock skew adjustment disabled; not applying calculated delta of ${goDuration(skew)}`]
  })
}

/**
 * By how much a span would have to move, in ns, to lie in the middle of its parent; one that took longer only may not
 * begin before it.
 */
function skewOf(
  { startTimeUnixNano: start, endTimeUnixNano: end }: Span,
  { startTimeUnixNano: from, endTimeUnixNano: to }: Span,
): bigint {
  if (end - start > to - from) return start < from ? from - start : 0n
  return start >= from && end <= to ? 0n : from + (to - from - (end - start)) / 2n - start
}

const UNITS = [
  ['h', 3_600_000_000_000n],
  ['m', 60_000_000_000n],
] as const

/** A time in ns as Go writes it: 1m2.5s, 750µs. */
function goDuration(ns: bigint): string {
  if (ns < 0n) return `-${goDuration(-ns)}`
  if (ns < 1000n) return `${ns}${ns === 0n ? 's' : 'ns'}`
  if (ns < 1_000_000n) return `${Number(ns) / 1e3}µs`
  if (ns < 1_000_000_000n) return `${Number(ns) / 1e6}ms`
  let [text, rest] = ['', ns]
  for (const [unit, size] of UNITS) {
    if (rest >= size || text !== '') text += `${rest / size}${unit}`
    rest %= size
  }
  return `${text}${Number(rest) / 1e9}s`
}
