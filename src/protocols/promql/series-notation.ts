import { PromqlError } from './errors.ts'
import { Labels } from './labels.ts'
import { parseNumberLiteral } from './literals.ts'
import { parse } from './parse.ts'

/**
 * A value in the notation: a number, none at this step, the end of the series, or a native histogram, which the lab
 * does not support.
 */
export type NotationValue = number | 'none' | 'stale' | 'histogram'

/**
 * Parses a series with one value for each step, such as `http_requests{job="api"} 0+10x5 _ stale`. Source:
 * https://prometheus.io/docs/prometheus/latest/configuration/unit_testing_rules/#series
 */
export function parseSeriesNotation(line: string): { labels: Labels; values: NotationValue[] } {
  const written =
    /^\s*(?:[A-Za-z_:][\w:]*)?\s*(?:\{(?!\{)(?:[^"'`}]|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|`[^`]*`)*\})?/.exec(line)![0]
  return { labels: parseLabelNotation(written), values: parseValueNotation(line.slice(written.length)) }
}

/** Parses labels. `{}` means none, although it is not a valid selector. */
export function parseLabelNotation(text: string): Labels {
  if (/^\s*\{\s*\}\s*$/.test(text)) return Labels.NONE
  const selector = parse(text)
  if (selector.type !== 'selector' || selector.matchers.some(({ operator }) => operator !== '='))
    throw new PromqlError(`${text.trim()} is not the name of a series`)
  return Labels.of(selector.matchers.map(({ name, value }) => [name, value]))
}

const NUMBER = String.raw`[+-]?(?:inf|nan|(?:\d+\.?\d*|\.\d+)(?:e[+-]?\d+)?)`
/** A value, its growth from step to step, and the number of repetitions. */
const STEPS = new RegExp(
  `^(?:(?<none>_)|(?<first>${NUMBER})(?<growth>[+-](?=[\\d.i])${NUMBER.replace('[+-]?', '')})?)(?:x(?<times>\\d+))?$`,
  'i',
)

export function parseValueNotation(text: string): NotationValue[] {
  return (text.match(/\{\{.*?\}\}(?:[+-]\{\{.*?\}\})?(?:x\d+)?|\S+/g) ?? []).flatMap((token): NotationValue[] => {
    if (token === 'stale') return ['stale']
    if (token.startsWith('{{'))
      return Array.from({ length: Number(/x(\d+)$/.exec(token)?.[1] ?? 0) + 1 }, () => 'histogram')
    const found = STEPS.exec(token)?.groups
    if (!found) throw new PromqlError(`${token} is neither a value nor a sequence such as 0+10x5`)
    const { none, first = '', growth = '0', times } = found
    // `_x3` means three missing values. `1x3` means a value and three repetitions.
    if (none) return Array.from({ length: Number(times ?? 1) }, () => 'none')
    const values = [parseNumberLiteral(first)]
    while (values.length <= Number(times ?? 0)) values.push(values.at(-1)! + parseNumberLiteral(growth))
    return values
  })
}
