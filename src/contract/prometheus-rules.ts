/** Rules as their file has them. All times are in ms, `for` and `keep_firing_for` as well. */
export interface RecordingRule {
  record: string
  expr: string
  labels: Readonly<Record<string, string>>
}

export interface AlertingRule {
  alert: string
  expr: string
  for: number
  keepFiringFor: number
  labels: Readonly<Record<string, string>>
  annotations: Readonly<Record<string, string>>
}

export type Rule = RecordingRule | AlertingRule

/**
 * Rules that are evaluated one after the other at the same instants. `limit`: how many alerts or series a rule may
 * have; 0 is any number.
 */
export interface RuleGroup {
  file: string
  name: string
  interval: number
  limit: number
  queryOffset: number
  rules: readonly Rule[]
}

export const isAlerting = (rule: Rule): rule is AlertingRule => 'alert' in rule
export const getRuleName = (rule: Rule): string => (isAlerting(rule) ? rule.alert : rule.record)
/** Names a group among all: each file can have one of that name. */
export const getRuleGroupKey = ({ file, name }: Pick<RuleGroup, 'file' | 'name'>): string => `${file};${name}`

/**
 * One step of `relabel_configs` and the like. Source:
 * https://prometheus.io/docs/prometheus/latest/configuration/configuration/#relabel_config
 */
export interface RelabelRule {
  action:
    | 'replace'
    | 'keep'
    | 'drop'
    | 'keepequal'
    | 'dropequal'
    | 'lowercase'
    | 'uppercase'
    | 'labelmap'
    | 'labeldrop'
    | 'labelkeep'
  source: string[]
  separator: string
  regex: string
  replacement: string
  target: string
}
