import { PromqlError } from '../../../src/protocols/promql/errors.ts'
import { evaluateRange } from '../../../src/protocols/promql/evaluate.ts'
import { Labels } from '../../../src/protocols/promql/labels.ts'
import { formatDecimal, parseNumberLiteral } from '../../../src/protocols/promql/literals.ts'
import { Store } from '../../../src/protocols/promql/store.ts'
import { readRuleFile } from '../../../src/lab/prometheus/rules.ts'
import { createProblems } from '../../../src/lab/problems.ts'
import type { Field } from '../../../src/lab/yaml/fields.ts'
import { evaluateGroup } from '../../../src/protocols/rules/evaluate.ts'
import { newGroupState } from '../../../src/protocols/rules/state.ts'
import { expandText } from '../../../src/protocols/rules/template/expand.ts'
import type { Value } from '../../../src/protocols/rules/template/value.ts'
import type { Answer, Question } from './question.ts'

const URL_OF_LAB = 'http://prometheus:9090'

/** Answers with the lab's own PromQL, rules and templates. */
export function askOurs({ series, rules, queries, templates }: Question): Answer {
  const store = new Store(new Map())
  for (const { labels, times, values } of series) {
    const name = Labels.of(Object.entries(labels))
    for (const [i, time] of times.entries())
      store.append(name, time, values[i] === 'stale' ? null : parseNumberLiteral(values[i]!))
  }
  const answer: Answer = { results: [], alerts: [], sent: [], templates: [] }
  evaluate(store, rules, answer)
  answer.results = queries.map(({ expr, ...range }) => {
    try {
      return {
        series: evaluateRange(expr, range, store).value.map(({ labels, points }) => ({
          labels: Object.fromEntries(labels.entries),
          times: points.map(({ time }) => time),
          values: points.map(({ value }) => formatDecimal(value)),
        })),
      }
    } catch (error) {
      if (error instanceof PromqlError) return { error: error.message }
      throw error
    }
  })
  answer.templates = templates.map(({ text, labels, value }) =>
    expandText(
      text,
      'Test',
      { labels: Object.entries(labels), externalLabels: { monitor: 'lab' }, value },
      { time: 1_767_225_600_000, externalUrl: URL_OF_LAB, query: () => TWO },
    ),
  )
  return answer
}

/** What main.go gives to the templates' `query`. */
const TWO: Value[] = [
  {
    Labels: new Map([
      ['__name__', 'up'],
      ['job', 'shop'],
    ]),
    Value: 1,
  },
  {
    Labels: new Map([
      ['__name__', 'up'],
      ['job', 'bank'],
    ]),
    Value: 0.5,
  },
]

function evaluate(
  store: Store,
  { files, start, end, interval, externalLabels }: Question['rules'],
  answer: Answer,
): void {
  const problems = createProblems('')
  const from: Field = {
    key: '',
    line: 1,
    from: { file: '', base: '' },
    value: { kind: 'scalar', line: 1, from: { file: '', base: '' }, value: null },
    problems,
  }
  const container = { command: [], volumes: [], given: files, files: {} }
  const groups = Object.keys(files)
    .sort()
    .flatMap((name) => readRuleFile(name, container, { interval, queryOffset: 0, experimental: false }, from))
    .sort((a, b) => (a.name < b.name ? -1 : 1))
  if (problems.list.length > 0) throw new Error(JSON.stringify(problems.list))
  const running = groups.map((group) => ({ group, state: newGroupState(group.rules, true) }))
  for (let time = start; time <= end; time += interval) {
    const changes: Answer['alerts'] = []
    for (const { group, state } of running) {
      evaluateGroup(group, state, time, {
        store,
        options: {},
        externalLabels,
        externalUrl: URL_OF_LAB,
        changed: (_rule, { labels, annotations, value }, now) =>
          changes.push({ time, state: now, labels, annotations, value: formatDecimal(value) }),
        notify: (alerts) =>
          answer.sent.push(
            ...alerts.map(({ labels, firedAt, resolvedAt, validUntil }) => ({
              time,
              labels,
              starts: firedAt!,
              ends: resolvedAt ?? validUntil!,
            })),
          ),
      })
    }
    answer.alerts.push(...changes)
  }
}
