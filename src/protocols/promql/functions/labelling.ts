import { PromqlError } from '../errors.ts'
import type { Labels } from '../labels.ts'
import { compileLabelPattern } from '../patterns.ts'
import type { Sample } from '../series.ts'
import type { PromqlFunction } from './function.ts'

/** Any valid UTF-8 text can be a label name. */
export const isName = (name: string): boolean => name !== '' && !name.includes('\uFFFD')

function checkName(name: string, what: string, call: string): void {
  if (!isName(name)) throw new PromqlError(`invalid ${what} label name in ${call}(): ${name}`)
}

/** Nested calls multiply the length of a label, until it fills the memory. */
const MAX_LABEL_LENGTH = 1_000_000

function checkLength(length: number): void {
  if (length > MAX_LABEL_LENGTH)
    throw new PromqlError('a label would be longer than the million characters that a lab allows')
}

/** Compares texts with digits as numbers: 9 comes before 10. */
function naturally(a: string, b: string): number {
  const [left, right] = [a, b].map((text) => text.split(/(\d+)/)) as [string[], string[]]
  for (const [i, part] of left.entries()) {
    const other = right[i]
    if (other === undefined) return 1
    const difference = i % 2 === 1 ? Number(part) - Number(other) : 0
    if (difference !== 0) return difference
    if (part !== other) return part < other ? -1 : 1
  }
  return left.length - right.length
}

function byLabels(names: readonly string[], a: Labels, b: Labels): number {
  for (const name of names) {
    const order = naturally(a.get(name), b.get(name))
    if (order !== 0) return order
  }
  return a.key < b.key ? -1 : a.key > b.key ? 1 : 0
}

const sortedBy = (direction: 1 | -1): PromqlFunction => ({
  takes: ['vector', 'string'],
  repeats: true,
  gives: 'vector',
  experimental: true,
  run: ([vector, ...names]) =>
    [...(vector as Sample[])].sort((a, b) => direction * byLabels(names as string[], a.labels, b.labels)),
})

/** NaN comes last in both directions. */
const sorted = (direction: 1 | -1): PromqlFunction => ({
  takes: ['vector'],
  gives: 'vector',
  run: ([vector]) =>
    [...(vector as Sample[])].sort(({ value: a }, { value: b }) =>
      Number.isNaN(a) ? 1 : Number.isNaN(b) ? -1 : direction * (a - b) || 0,
    ),
})

export const LABEL_FUNCTIONS: Record<string, PromqlFunction> = {
  label_replace: {
    takes: ['vector', 'string', 'string', 'string', 'string'],
    gives: 'vector',
    run([vector, ...texts]) {
      const [target, replacement, source, pattern] = texts as [string, string, string, string]
      const regex = compileLabelPattern(pattern)
      checkName(target, 'destination', 'label_replace')
      const references = replacement.split('$').length - 1
      return (vector as Sample[]).map((sample) => {
        const found = regex.match(sample.labels.get(source))
        if (found) checkLength(sample.labels.get(source).length * references)
        return found ? { ...sample, labels: sample.labels.with([[target, found.expand(replacement)]]) } : sample
      })
    },
  },
  label_join: {
    takes: ['vector', 'string', 'string', 'string'],
    least: 3,
    repeats: true,
    gives: 'vector',
    run([vector, ...texts]) {
      const [target, separator, ...sources] = texts as [string, string, ...string[]]
      checkName(target, 'destination', 'label_join')
      for (const source of sources) checkName(source, 'source', 'label_join')
      return (vector as Sample[]).map((sample) => {
        const parts = sources.map((name) => sample.labels.get(name))
        checkLength(parts.reduce((sum, part) => sum + part.length + separator.length, 0))
        return { ...sample, labels: sample.labels.with([[target, parts.join(separator)]]) }
      })
    },
  },
  sort: sorted(1),
  sort_desc: sorted(-1),
  sort_by_label: sortedBy(1),
  sort_by_label_desc: sortedBy(-1),
}
