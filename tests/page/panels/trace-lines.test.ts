import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { listChildSpans, isOver, traces, type Span } from '../../../src/views/reducers/index.ts'
import { LATEST, flattenSpans, selectVisibleLines } from '../../../src/page/panels/traces/span-lines.ts'
import { rowAt } from '../../../src/page/panels/traces/rows.ts'
import { generateLog } from '../../views/reducers/generate.ts'

const log = generateLog(1600, 5)
const { roots, spans } = traces.apply(traces.create(), log)
const lines = flattenSpans(roots)

/** Computes the same result from the tree as it was at that moment. */
function plainly(now: number, folded: ReadonlySet<number>, wants: (root: Span) => boolean) {
  const rows: string[] = []
  const has = (span: Span, test: (span: Span) => boolean): boolean =>
    test(span) || listChildSpans(span, now).some((child) => has(child, test))
  const put = (span: Span, depth: number): void => {
    const children = listChildSpans(span, now)
    rows.push(`${depth} ${span.id} ${children.length > 0} ${children.length > 0 && !folded.has(span.id)}`)
    if (!folded.has(span.id)) for (const child of children) put(child, depth + 1)
  }
  const begun = roots.filter(({ start }) => start <= now)
  for (const root of begun) if (wants(root)) put(root, 0)
  return {
    rows,
    failed: begun.filter((root) =>
      has(root, (span) => isOver(span, now) && (span.error !== null || (span.status ?? 0) >= 500)),
    ).length,
    waiting: begun.filter((root) => has(root, (span) => !isOver(span, now))).length,
  }
}

describe('[U14] what the traces show at a moment', () => {
  it('is the tree as it was then, without what is folded and what is not wanted', async () => {
    await fc.assert(
      fc.property(fc.nat(log.at(-1)!.t), fc.uniqueArray(fc.nat(spans.length - 1)), fc.nat(3), (now, ids, rest) => {
        const folded = new Set(ids)
        const wants = (root: Span) => root.id % 4 !== rest
        const { places, failed, waiting } = selectVisibleLines(lines, { now, folded, wants })
        const rows = places.map((place) => {
          const row = rowAt(lines, place, { now, folded })
          return `${row.depth} ${row.span.id} ${row.hasMore} ${row.isOpen}`
        })
        expect({ rows, failed, waiting }).toEqual(plainly(now, folded, wants))
      }),
    )
  })

  it('is all of it at the latest moment, where a request that has no end waits', () => {
    const shown = selectVisibleLines(lines, { now: LATEST, folded: new Set(), wants: null })
    expect(shown.places).toHaveLength(lines.spans.length)
    expect(shown.waiting).toBe(plainly(LATEST, new Set(), () => true).waiting)
  })
})
