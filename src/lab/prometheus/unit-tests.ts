import type { SourceProblem } from '../../contract/lab.ts'
import { selectTextFiles } from '../../contract/files.ts'
import { parseNumberLiteral } from '../../protocols/promql/literals.ts'
import type { AlertTest, ExpressionTest, UnitTest, UnitTestFile } from '../../protocols/rules/unit-test.ts'
import { runUnitTests, type UnitTestResult } from '../../protocols/rules/run-unit-tests.ts'
import { asFlag, asItems, asText, reportField, type Field } from '../yaml/fields.ts'
import { createProblems } from '../problems.ts'
import { fileAt, readSettings, readServerSettings, type Container } from '../images/settings-file.ts'
import type { LabFiles } from '../compose/compose-files.ts'
import { readRules } from './config.ts'
import { readTexts, readTime } from './fields.ts'

const ALERT = '{eval_time: 10m, alertname: Down, exp_alerts: [{exp_labels: {job: shop}}]}'
const EXPRESSION = '{expr: up, eval_time: 5m, exp_samples: [{labels: \'up{job="shop"}\', value: 1}]}'
const SERIES = '{series: \'up{job="shop"}\', values: "1 1 0x10"}'

const known = (field: Field, example: string, names: readonly string[]): Map<string, Field> =>
  readServerSettings('a file of unit tests', field, example, names)
const itemsOf = (field: Field | undefined, example: string): Field[] =>
  field ? (asItems(field, `[${example}]`) ?? []) : []
const textIn = (field: Field | undefined, fallback: string): string => (field ? (asText(field, fallback) ?? '') : '')

/**
 * Does what `promtool test rules PATH` does with files of a project. `problems`: why the file or its rules cannot be
 * read.
 */
export function testRules(files: LabFiles, path: string): { problems: SourceProblem[]; results: UnitTestResult[] } {
  const list: SourceProblem[] = []
  // Paths of the project are those of a container that has it at its root.
  const container: Container = {
    command: [],
    volumes: [],
    given: Object.fromEntries(Object.entries(selectTextFiles(files)).map(([name, text]) => [`/${name}`, text])),
    files: {},
  }
  const problems = createProblems(path, list)
  const file = fileAt(`/${path}`, container)
  const from: Field = {
    key: '',
    line: 1,
    from: { file: path, base: '' },
    value: { kind: 'scalar', line: 1, from: { file: path, base: '' }, value: null },
    problems,
  }
  if (!file)
    reportField(from, `there is no file ${path}`, 'Name a file of the project that holds unit tests for rules.')
  const settings = file && readSettings(file, from)
  const read = settings && readFile(settings, `/${path}`, container)
  const results = read && list.length === 0 ? runUnitTests(read.file, read.groups) : []
  return { problems: list.map((problem) => ({ ...problem, file: problem.file.replace(/^\//, '') })), results }
}

/** Why unit tests do not pass, in promtool's words; [] if they do. */
export function listRuleTestFailures(files: LabFiles, path: string): string[] {
  const { problems, results } = testRules(files, path)
  return [
    ...problems.map(({ file, line, message, help }) => `${file}:${line}: ${message}\n    ${help}`),
    ...results.flatMap(({ failures }) => failures),
  ]
}

function readFile(
  settings: Field,
  path: string,
  container: Container,
): { file: UnitTestFile; groups: ReturnType<typeof readRules> } {
  const fields = known(settings, 'rule_files: [rules.yml]', [
    'rule_files',
    'evaluation_interval',
    'group_eval_order',
    'tests',
    'fuzzy_compare',
  ])
  const interval = readTime(fields.get('evaluation_interval'), 0) || 60_000
  const fuzzy = fields.get('fuzzy_compare')
  return {
    file: {
      interval,
      isFuzzy: fuzzy ? asFlag(fuzzy) === true : false,
      groupOrder: itemsOf(fields.get('group_eval_order'), 'shop').map((item) => textIn(item, 'shop')),
      tests: itemsOf(fields.get('tests'), '{interval: 1m, input_series: [...]}').map((item) =>
        readTest(item, interval),
      ),
    },
    groups: readRules(fields.get('rule_files'), path, container, { interval, queryOffset: 0, experimental: false }),
  }
}

function readTest(item: Field, interval: number): UnitTest {
  const fields = known(item, '{interval: 1m, input_series: [...], alert_rule_test: [...]}', [
    'interval',
    'name',
    'input_series',
    'alert_rule_test',
    'promql_expr_test',
    'external_labels',
    'external_url',
    'start_timestamp',
  ])
  return {
    name: textIn(fields.get('name'), 'a slow night'),
    interval: readTime(fields.get('interval'), 0) || interval,
    start: startOf(fields.get('start_timestamp')),
    series: itemsOf(fields.get('input_series'), SERIES).map((one) => {
      const own = known(one, SERIES, ['series', 'values'])
      return { series: textIn(own.get('series') ?? one, 'up'), values: textIn(own.get('values') ?? one, '"1 1 0x10"') }
    }),
    alerts: itemsOf(fields.get('alert_rule_test'), ALERT).map(readAlert),
    expressions: itemsOf(fields.get('promql_expr_test'), EXPRESSION).map(readExpression),
    externalLabels: readTexts(fields.get('external_labels'), '{region: eu}'),
    externalUrl: textIn(fields.get('external_url'), 'http://prometheus:9090') || 'http://localhost:9090',
  }
}

/** Seconds since 1970 or a date, in ms. */
function startOf(field: Field | undefined): number {
  const text = textIn(field, '2026-01-01T00:00:00Z')
  if (!field || text === '') return 0
  const time = /^[\d.]+$/.test(text) ? Number(text) * 1000 : Date.parse(text)
  if (Number.isNaN(time))
    reportField(
      field,
      `cannot parse "${text}" to a valid timestamp`,
      'Write a date with its time: 2026-01-01T00:00:00Z',
    )
  return Number.isNaN(time) ? 0 : time
}

function readAlert(item: Field): AlertTest {
  const fields = known(item, ALERT, ['eval_time', 'alertname', 'exp_alerts'])
  if (!fields.has('alertname'))
    reportField(item, 'an item under alert_rule_test misses required attribute alertname', `For example: ${ALERT}`)
  return {
    at: readTime(fields.get('eval_time'), 0),
    alert: textIn(fields.get('alertname'), 'Down'),
    expected: itemsOf(fields.get('exp_alerts'), '{exp_labels: {job: shop}}').map((one) => {
      const own = known(one, '{exp_labels: {job: shop}}', ['exp_labels', 'exp_annotations'])
      return {
        labels: readTexts(own.get('exp_labels'), '{job: shop}'),
        annotations: readTexts(own.get('exp_annotations'), '{summary: shop is down}'),
      }
    }),
  }
}

function readExpression(item: Field): ExpressionTest {
  const fields = known(item, EXPRESSION, ['expr', 'eval_time', 'exp_samples'])
  if (!fields.has('expr'))
    reportField(item, 'an item under promql_expr_test has no `expr`', `For example: ${EXPRESSION}`)
  return {
    at: readTime(fields.get('eval_time'), 0),
    expr: textIn(fields.get('expr'), 'up'),
    expected: itemsOf(fields.get('exp_samples'), '{value: 1}').map((one) => {
      const own = known(one, '{labels: up, value: 1}', ['labels', 'value'])
      return {
        labels: textIn(own.get('labels'), 'up'),
        value: own.has('value') ? parseNumberLiteral(textIn(own.get('value'), '1')) : 0,
      }
    }),
  }
}
