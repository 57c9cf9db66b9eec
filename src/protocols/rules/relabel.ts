import type { RelabelRule } from '../../contract/prometheus-rules.ts'
import { Labels } from '../promql/labels.ts'
import { compileLabelPattern } from '../promql/patterns.ts'

/**
 * Takes labels through the steps of a relabelling; null: what has them is dropped. Source: Prometheus' model/relabel
 */
export function relabel(labels: Labels, rules: readonly RelabelRule[]): Labels | null {
  let now: Labels | null = labels
  for (const rule of rules) now = now && step(now, rule)
  return now
}

function step(labels: Labels, { action, source, separator, regex, replacement, target }: RelabelRule): Labels | null {
  const value = source.map((name) => labels.get(name)).join(separator)
  const pattern = compileLabelPattern(regex)
  switch (action) {
    case 'keep':
      return pattern.matches(value) ? labels : null
    case 'drop':
      return pattern.matches(value) ? null : labels
    case 'keepequal':
      return labels.get(target) === value ? labels : null
    case 'dropequal':
      return labels.get(target) === value ? null : labels
    case 'lowercase':
      return labels.with([[target, value.toLowerCase()]])
    case 'uppercase':
      return labels.with([[target, value.toUpperCase()]])
    case 'labeldrop':
      return Labels.of(labels.entries.filter(([name]) => !pattern.matches(name)))
    case 'labelkeep':
      return Labels.of(labels.entries.filter(([name]) => pattern.matches(name)))
    case 'labelmap':
      return labels.with(
        labels.entries.flatMap(([name, own]): [string, string][] => {
          const found = pattern.match(name)
          return found ? [[found.expand(replacement), own]] : []
        }),
      )
    case 'replace': {
      const found = pattern.match(value)
      return found ? labels.with([[found.expand(target), found.expand(replacement)]]) : labels
    }
  }
}
