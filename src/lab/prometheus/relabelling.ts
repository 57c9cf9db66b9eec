import type { RelabelRule } from '../../contract/prometheus-rules.ts'
import { PromqlError } from '../../protocols/promql/errors.ts'
import { compileLabelPattern } from '../../protocols/promql/patterns.ts'
import { asItems, asText, reportField, type Field } from '../yaml/fields.ts'
import { formatCodeList } from '../problems.ts'
import { readPrometheusFields } from './fields.ts'

const ACTIONS: readonly RelabelRule['action'][] = [
  'replace',
  'keep',
  'drop',
  'keepequal',
  'dropequal',
  'lowercase',
  'uppercase',
  'labelmap',
  'labeldrop',
  'labelkeep',
]
const EXAMPLE = '{source_labels: [__address__], target_label: instance}'

/** `relabel_configs` and its kin. */
export function readRelabelling(field: Field | undefined): RelabelRule[] {
  return field ? (asItems(field, `[${EXAMPLE}]`) ?? []).map(readStep) : []
}

function readStep(item: Field): RelabelRule {
  const fields = readPrometheusFields(
    item,
    EXAMPLE,
    ['action', 'source_labels', 'separator', 'regex', 'replacement', 'target_label'],
    [],
    ['replacement'],
  )
  // An empty replacement takes a label away.
  const text = (name: string, fallback: string): string => {
    const field = fields.get(name)
    return !field
      ? fallback
      : field.value.kind === 'scalar' && (field.value.value ?? '') === ''
        ? ''
        : (asText(field, fallback) ?? fallback)
  }
  const sources = fields.get('source_labels')
  const rule: RelabelRule = {
    action: text('action', 'replace').toLowerCase() as RelabelRule['action'],
    source: sources ? (asItems(sources, '[job]') ?? []).map((one) => asText(one, 'job') ?? '') : [],
    separator: text('separator', ';'),
    regex: text('regex', '(.*)'),
    replacement: text('replacement', '$1'),
    target: text('target_label', ''),
  }
  if (!ACTIONS.includes(rule.action))
    reportField(
      fields.get('action')!,
      `a lab's Prometheus does not support the action "${rule.action}"`,
      `Supported here: ${formatCodeList(ACTIONS)}.`,
    )
  const needsTarget = ACTIONS.includes(rule.action) && !/^(keep|drop|label.*)$/.test(rule.action)
  if (needsTarget && rule.target === '')
    reportField(
      item,
      `relabel configuration for ${rule.action} action requires 'target_label' value`,
      `For example: ${EXAMPLE}`,
    )
  try {
    compileLabelPattern(rule.regex)
  } catch (error) {
    if (!(error instanceof PromqlError)) throw error
    reportField(
      fields.get('regex')!,
      error.message,
      'Write a regular expression of RE2 (github.com/google/re2/wiki/Syntax).',
    )
    return { ...rule, regex: '(.*)' }
  }
  return ACTIONS.includes(rule.action) ? rule : { ...rule, action: 'replace' }
}
