import type { Ns } from '../../../lib/time.ts'
import { listChildSpans, type Span } from '../../../views/reducers/index.ts'
import { whatText } from './span-text.ts'

/** The same step of two requests; null on the side that lacks it. */
export interface Pair {
  key: string
  depth: number
  name: string
  left: Span | null
  right: Span | null
}

/** Pairs the steps that two requests caused: by service and request, and in order if there were several of the same. */
export function pairSpans(left: Span, right: Span, now: Ns): Pair[] {
  const pairs: Pair[] = []
  const put = (a: Span | null, b: Span | null, depth: number, key: string): void => {
    const span = (a ?? b)!
    pairs.push({ key, depth, name: depth === 0 ? 'total' : `${span.to} ${stemOf(span)}`, left: a, right: b })
    const [ours, theirs] = [a, b].map((of) =>
      of === null ? new Map<string, Span>() : numbered(listChildSpans(of, now)),
    ) as [Map<string, Span>, Map<string, Span>]
    for (const name of new Set([...ours.keys(), ...theirs.keys()]))
      put(ours.get(name) ?? null, theirs.get(name) ?? null, depth + 1, `${key}/${name}`)
  }
  put(left, right, 0, '')
  return pairs
}

function numbered(spans: readonly Span[]): Map<string, Span> {
  const named = new Map<string, Span>()
  for (const span of spans) {
    const name = `${span.to} ${stemOf(span)}`
    let n = 1
    while (named.has(`${name} ${n}`)) n++
    named.set(`${name} ${n}`, span)
  }
  return named
}

/** Ignores numbers and ids in a path, so that requests for different orders can be compared. */
const stemOf = (span: Span): string =>
  whatText(span)
    .replace(/\?.*$/, '')
    .replace(/(?<=\/)[^/]*\d[^/]*/g, '\u2026')
