import { useEffect } from 'react'
import { hasFailed } from '../../../../views/metrics/questions.ts'
import { resolveDataSource } from '../../../../views/metrics/grafana/dashboard.ts'
import { interpolate, type VariableSelection } from '../../../../views/metrics/grafana/interpolate.ts'
import {
  ALL,
  resolveSelection,
  filterByRegex,
  fixedOptions,
  readQuery,
  type Option,
  type Variable,
} from '../../../../views/metrics/grafana/variables.ts'
import { SelectField, TextField } from '../../parts/fields.tsx'
import { useMetricsQuery } from '../ask/use-answer.tsx'
import { findPrometheus, type DashboardScope } from './context.ts'
import { useKeyedMemo } from '../../../shared/use-keyed-memo.ts'

/** The options of a variable: from its own list, or from the labels of a Prometheus, which come later (null). */
function useOptions(variable: Variable, shown: DashboardScope): Option[] | null {
  const { sources, variables, moment, lab } = shown
  const text = (from: string): string =>
    interpolate(from, variables, { interval: 0, scrape: 0, from: 0, to: moment.now, epoch: shown.epoch })
  const query = variable.kind === 'query' ? readQuery(text(variable.query)) : null
  const source = query && resolveDataSource(variable.source, sources, text)
  const server = source && findPrometheus(source, lab)
  const { answer } = useMetricsQuery(
    query && server
      ? { kind: 'values', source: server.process, selector: query.selector, label: query.label, at: 0 }
      : null,
    moment,
  )
  return useKeyedMemo(() => {
    if (variable.kind !== 'query') return fixedOptions(variable, sources)
    if (server && answer === null) return null
    const values =
      answer && !hasFailed(answer) ? filterByRegex(filterByRegex(answer, query?.pattern ?? ''), variable.regex) : []
    return (variable.descends ? values.toReversed() : values).map((value) => ({ value, title: value }))
  }, [variable, sources, answer, query?.pattern, server === null])
}

/** The text of a variable's values in a query. */
function chosenOf(
  { isMulti, hasAll, allValue }: Variable,
  values: readonly string[],
  options: readonly Option[],
): VariableSelection {
  if (!values.includes(ALL)) return { values, isPattern: isMulti || hasAll }
  return allValue === null
    ? { values: options.map(({ value }) => value), isPattern: true }
    : { values: [allValue], isPattern: false }
}

interface EntryProps {
  variable: Variable
  shown: DashboardScope
  own: readonly string[] | undefined
  onResolved(name: string, chosen: VariableSelection): void
  onChange(values: string[]): void
}

/** Finds out what a variable stands for, and lets the learner choose. */
export function VariableField({ variable, shown, own, onResolved, onChange }: EntryProps) {
  const found = useOptions(variable, shown)
  const options = found ?? []
  const values = resolveSelection(variable, options, own)
  const chosen = JSON.stringify(chosenOf(variable, values, options))
  const isResolved = found !== null
  useEffect(() => {
    if (isResolved) onResolved(variable.name, JSON.parse(chosen) as VariableSelection)
  }, [variable.name, chosen, isResolved, onResolved])
  if (variable.isHidden) return null
  if (variable.kind === 'textbox')
    return <TextField label={variable.label} value={values[0] ?? ''} onChange={(text) => onChange([text])} />
  const choices = [
    // A dashboard may have been saved with several of them.
    ...(values.length > 1 ? [{ id: SEVERAL, title: values.join(' + ') }] : []),
    ...(variable.hasAll ? [{ id: ALL, title: 'All' }] : []),
    ...options.map(({ value, title }) => ({ id: value, title })),
  ]
  if (choices.length === 0)
    return <SelectField label={variable.label} choices={NO_CHOICES} value="" onChange={() => {}} />
  return (
    <SelectField
      label={variable.label}
      choices={choices}
      value={values.length > 1 ? SEVERAL : (values[0] ?? '')}
      onChange={(value) => {
        if (value !== SEVERAL) onChange([value])
      }}
    />
  )
}

const SEVERAL = '$__several'
const NO_CHOICES = [{ id: '', title: 'No values yet' }]
