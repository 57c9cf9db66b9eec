import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import {
  parseExposedLabels,
  readExposition,
  type ExposedSample,
} from '../../../src/servers/observability/prometheus/exposition.ts'

describe('[M2] what a target exposes', () => {
  it('is read line by line, whatever its texts hold', () => {
    const text =
      '# HELP a Words.\n# TYPE a counter\na_total{path="/{id} 1",word="say \\"hi\\"\\n\\\\"} 1.5e3\r\n\nb -Inf\nc{} NaN 1767225600000\n'
    expect(readExposition(text)).toEqual([
      { series: 'a_total{path="/{id} 1",word="say \\"hi\\"\\n\\\\"}', value: 1500, time: null },
      { series: 'b', value: -Infinity, time: null },
      { series: 'c{}', value: NaN, time: 1_767_225_600_000 },
    ])
    expect(parseExposedLabels('a_total{path="/{id} 1",word="say \\"hi\\"\\n\\\\"}')).toEqual([
      ['__name__', 'a_total'],
      ['path', '/{id} 1'],
      ['word', 'say "hi"\n\\'],
    ])
  })

  it('gives back any label and value of OpenMetrics, with or without an exemplar', async () => {
    await fc.assert(
      fc.property(
        fc.string(),
        fc.double({ noNaN: true }),
        fc.option(fc.nat()),
        fc.option(fc.string()),
        (label, value, seconds, exemplar) => {
          const line = `a{b=${JSON.stringify(label)}} ${value + 0}${seconds === null ? '' : ` ${seconds}`}${exemplar === null ? '' : ` # {id=${JSON.stringify(exemplar)}} 1.0 17.5`}`
          const [read] = readExposition(`${line}\n# EOF\n`, 'openmetrics') as ExposedSample[]
          expect(read).toMatchObject({ value: value + 0, time: seconds === null ? null : seconds * 1000 })
          expect(parseExposedLabels(read!.series)[1]).toEqual(['b', label])
        },
      ),
      { seed: 1 },
    )
  })

  it.each(['a1', '<!doctype html>', 'a', 'a one', '{"a": 1}'])(
    'is refused as a whole where a line is none: %s',
    (line) => {
      expect(readExposition(`ok 1\n${line}\n`)).toBe(`expected a metric and its value, got ${JSON.stringify(line)}`)
    },
  )
})
