import type { Rule, RuleGroup } from '../../contract/prometheus-rules.ts'
import { PromqlError } from '../../protocols/promql/errors.ts'
import { NAME } from '../../protocols/promql/labels.ts'
import { parse } from '../../protocols/promql/parse.ts'
import { templateProblem } from '../../protocols/rules/template/expand.ts'
import { asInteger, asItems, asText, reportField, type Field } from '../yaml/fields.ts'
import { fileAt, readSettings, type Container } from '../images/settings-file.ts'
import { readPrometheusFields, readTexts, readTime } from './fields.ts'

/** What the groups of all files have in common. `interval`: of those that name none. */
export interface RuleDefaults {
  interval: number
  queryOffset: number
  experimental: boolean
}

const GROUPS = 'groups: [{name: shop, rules: [{alert: Down, expr: up == 0}]}]'
const RULE = '{alert: HighErrorRate, expr: "job:errors:ratio > 0.05", for: 5m}'

/**
 * Reads a rule file, which `from` names. Source:
 * https://prometheus.io/docs/prometheus/latest/configuration/recording_rules/
 */
export function readRuleFile(path: string, container: Container, defaults: RuleDefaults, from: Field): RuleGroup[] {
  const settings = readSettings(fileAt(path, container)!, from)
  if (!settings) return []
  const root = readPrometheusFields(settings, GROUPS, ['groups'])
  const names = new Set<string>()
  const groups = root.get('groups')
  return groups ? (asItems(groups, GROUPS) ?? []).map((item) => readGroup(item, path, names, defaults)) : []
}

function readGroup(item: Field, file: string, names: Set<string>, defaults: RuleDefaults): RuleGroup {
  const fields = readPrometheusFields(item, '{name: shop, rules: [...]}', [
    'name',
    'interval',
    'limit',
    'query_offset',
    'rules',
    'labels',
  ])
  const named = fields.get('name')
  const name = named ? (asText(named, 'name: shop') ?? '') : ''
  if (!named)
    reportField(item, 'Groupname must not be empty', 'Give the group a name of its own in this file: name: shop')
  if (names.has(name))
    reportField(
      named ?? item,
      `groupname: "${name}" is repeated in the same file`,
      'Give each group of a file a name of its own.',
    )
  names.add(name)
  const limit = fields.get('limit')
  const rules = fields.get('rules')
  const labels = readTexts(fields.get('labels'), '{team: shop}')
  return {
    file,
    name,
    interval: readTime(fields.get('interval'), 0) || defaults.interval,
    limit: (limit && asInteger(limit, 0, 1_000_000)) ?? 0,
    queryOffset: readTime(fields.get('query_offset'), defaults.queryOffset),
    rules: rules
      ? (asItems(rules, `rules: [${RULE}]`) ?? []).flatMap((one, i) =>
          readRule(one, { name, number: i + 1, labels, experimental: defaults.experimental }),
        )
      : [],
  }
}

interface Place {
  name: string
  number: number
  labels: Record<string, string>
  experimental: boolean
}

function readRule(item: Field, group: Place): Rule[] {
  const fields = readPrometheusFields(item, RULE, [
    'record',
    'alert',
    'expr',
    'for',
    'keep_firing_for',
    'labels',
    'annotations',
  ])
  const text = (name: string): string =>
    fields.has(name) ? (asText(fields.get(name)!, `${name}: ${name === 'expr' ? 'up == 0' : 'Down'}`) ?? '') : ''
  const [record, alert, expr] = [text('record'), text('alert'), text('expr')]
  /** In Prometheus' words, with the way out after them. */
  const complain = (message: string, help: string, field: Field = item): void => {
    reportField(field, `group "${group.name}", rule ${group.number}, "${alert || record}": ${message}`, help)
  }
  if (fields.has('record') && fields.has('alert'))
    complain("only one of 'record' and 'alert' must be set", 'Make two rules of it.')
  if (!fields.has('record') && !fields.has('alert'))
    complain("one of 'record' or 'alert' must be set", `Name the series that the rule records, or the alert: ${RULE}`)
  if (!fields.has('expr')) complain("field 'expr' must be set in rule", 'Write the expression in PromQL: expr: up == 0')
  else if (expr !== '') checkExpression(expr, fields.get('expr')!, group.experimental, complain)
  const own = readTexts(fields.get('labels'), '{severity: page}')
  const annotations = readTexts(fields.get('annotations'), '{summary: "{{ $labels.instance }} is down"}')
  for (const name of Object.keys(own))
    if (name === '' || name === NAME)
      complain(
        `invalid label name: ${name}`,
        'The name of the series comes from `record`, or is ALERTS.',
        fields.get('labels'),
      )
  const labels = { ...group.labels, ...own }
  if (fields.has('record')) {
    for (const name of ['annotations', 'for', 'keep_firing_for'])
      if (fields.has(name))
        complain(`invalid field '${name}' in recording rule`, 'Only alerts have it: remove it here.', fields.get(name))
    if (/[{}]/.test(record))
      complain(
        `braces present in the recording rule name; should it be in expr?: ${record}`,
        'Write a plain name such as job:requests:rate5m. Labels go into `labels`.',
        fields.get('record'),
      )
    return [{ record, expr, labels }]
  }
  checkTexts({ labels: own, annotations }, alert, fields, complain)
  return [
    {
      alert,
      expr,
      for: readTime(fields.get('for'), 0),
      keepFiringFor: readTime(fields.get('keep_firing_for'), 0),
      labels,
      annotations,
    },
  ]
}

type Complain = (message: string, help: string, field?: Field) => void

function checkExpression(expr: string, field: Field, experimental: boolean, complain: Complain): void {
  try {
    parse(expr, { experimental })
  } catch (error) {
    if (!(error instanceof PromqlError)) throw error
    const before = expr.slice(0, error.place?.from ?? 0).split('\n')
    // A text of several lines begins below its key.
    const line = field.value.line + (expr.includes('\n') ? before.length : 0)
    const rest = expr.slice(error.place?.from ?? 0).split('\n')[0]!
    complain(
      `could not parse expression: ${before.length}:${before.at(-1)!.length + 1}: parse error: ${error.message}`,
      rest === '' ? 'Something is missing at its end.' : `Look at what begins with: ${rest.slice(0, 60)}`,
      { ...field, line },
    )
  }
}

function checkTexts(
  texts: { labels: Record<string, string>; annotations: Record<string, string> },
  alert: string,
  fields: Map<string, Field>,
  complain: Complain,
): void {
  for (const [kind, own] of Object.entries(texts)) {
    for (const [name, text] of Object.entries(own)) {
      const problem = templateProblem(text, alert)
      const map = fields.get(kind)!.value
      const line = (map.kind === 'map' ? map.entries.get(name)?.line : undefined) ?? fields.get(kind)!.line
      if (problem !== null)
        complain(
          `${kind === 'labels' ? 'label' : 'annotation'} "${name}": ${problem}`,
          'Write it as in "{{ $labels.instance }}: {{ $value | humanize }}".',
          { ...fields.get(kind)!, line },
        )
    }
  }
}
