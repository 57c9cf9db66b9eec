import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { times, type Bench } from '../../bench/kit/bench.ts'
import { lineOf } from '../../bench/kit/line.ts'
import { conditions, FIGURES, recordIn } from '../../bench/kit/record.ts'

const bench = (name: string, table?: Bench['table']): Bench => ({
  name,
  measures: '',
  against: '',
  unit: 'ms',
  better: 'less',
  budget: times(2),
  rounds: 3,
  full: {},
  short: {},
  browser: false,
  measure: () => Promise.reject(new Error('not here')),
  ...(table ? { table } : {}),
})
const measured = (of: Bench) => ({ bench: of, line: lineOf(of, { ours: [10], peer: [40], extra: { second: 3 } }) })
const page =
  'Text.\n\n<!-- figures -->\n| `edit` | old |\n| `idle` | kept |\n| `gone` | old |\n<!-- end -->\n\nMore.\n<!-- limits -->\n<!-- end -->\n'

it("new figures replace a benchmark's row, and others keep theirs with their day", () => {
  const written = recordIn(
    page,
    [measured(bench('edit')), measured(bench('boot'))],
    conditions(new Date('2026-01-02T10:00:00Z'), 0.5),
    ['boot', 'edit', 'idle'],
  )
  expect(written).toContain(
    '| `edit` | 10 ms | 40 ms | 4 | 2 times: met | second 3 | 2026-01-02, load 0.5 |\n| `idle` | kept |\n<!-- end -->\n\nMore.',
  )
  expect(written.indexOf('`boot`')).toBeLessThan(written.indexOf('`edit`'))
  expect(written).not.toContain('gone')
})

it('a benchmark with a table of its own has a place of its own', () => {
  const table = (lines: readonly { name: string }[]) => `| ${lines.map(({ name }) => name).join()} |`
  expect(recordIn(page, [measured(bench('a', table)), measured(bench('b', table))], 'today', [])).toContain(
    '<!-- limits -->\n| a,b |\n\nMeasured on today.\n<!-- end -->',
  )
  expect(() => recordIn('Text.', [measured(bench('a'))], '', [])).toThrow('no place for the figures')
})

it('--write finds the real page, and the place for its figures', () => {
  const written = recordIn(readFileSync(FIGURES, 'utf8'), [measured(bench('edit'))], 'today', ['boot', 'edit'])
  expect(written).toMatch(/\| `boot` \|.*\n\| `edit` \| 10 ms \|.*\n<!-- end -->/)
})
