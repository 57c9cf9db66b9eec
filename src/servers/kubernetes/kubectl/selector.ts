import type { LabelSelector, Labels } from '../../../contract/kubernetes.ts'
import { readSelector } from '../../../lab/kubernetes/selector.ts'
import { Failure, quoted } from './failure.ts'

export function parseSelector(text: string): LabelSelector {
  const read = readSelector(text)
  if (typeof read !== 'string') return read
  throw new Failure(
    `unable to parse requirement ${quoted(read)}. Write KEY=VALUE, KEY!=VALUE, KEY in (A,B), KEY notin (A,B), KEY or !KEY`,
  )
}

export const listLabelPairs = (labels: Labels = {}): string[] =>
  Object.keys(labels)
    .sort()
    .map((key) => `${key}=${labels[key]}`)

export const formatLabels = (labels?: Labels): string => listLabelPairs(labels).join(',') || '<none>'

export function formatSelector({ matchLabels, matchExpressions = [] }: LabelSelector = {}): string {
  const expressions = matchExpressions.map(({ key, operator, values = [] }) => {
    if (operator === 'Exists' || operator === 'DoesNotExist') return operator === 'Exists' ? key : `!${key}`
    return `${key} ${operator.toLowerCase()} (${values.toSorted().join(',')})`
  })
  return [...listLabelPairs(matchLabels), ...expressions].sort().join(',') || '<none>'
}
