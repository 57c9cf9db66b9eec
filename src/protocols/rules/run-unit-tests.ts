import type { RuleGroup } from '../../contract/prometheus-rules.ts'
import { isAlerting, getRuleName } from '../../contract/prometheus-rules.ts'
import { PromqlError } from '../promql/errors.ts'
import { Labels } from '../promql/labels.ts'
import { parseLabelNotation, parseSeriesNotation } from '../promql/series-notation.ts'
import { Store } from '../promql/store.ts'
import { query, RuleError, type RuleContext } from './context.ts'
import { evaluateGroup } from './evaluate.ts'
import {
  formatPromDuration,
  formatAlertMismatch,
  formatSampleMismatch,
  type ShownAlert,
  type ShownSample,
} from './report.ts'
import { listActiveAlerts, newGroupState, type GroupState } from './state.ts'
import type { AlertTest, ExpressionTest, UnitTest, UnitTestFile } from './unit-test.ts'

/** How one test went: `failures` in promtool's words, none where it has passed. */
export interface UnitTestResult {
  name: string
  failures: string[]
}

/** Runs the unit tests of a file against the groups of its rule files. */
export function runUnitTests(file: UnitTestFile, groups: readonly RuleGroup[]): UnitTestResult[] {
  const place = ({ name }: RuleGroup): number => Math.max(0, file.groupOrder.indexOf(name))
  const ordered = groups.toSorted((a, b) => place(a) - place(b))
  return file.tests.map((test, i) => ({
    name: test.name === '' ? `unnamed#${i}` : test.name,
    failures: new Run(test, file, ordered).failures(),
  }))
}

type Evaluated = readonly { group: RuleGroup; state: GroupState }[]

class Run {
  readonly #test: UnitTest
  readonly #file: UnitTestFile
  readonly #groups: Evaluated
  readonly #context: RuleContext

  constructor(test: UnitTest, file: UnitTestFile, groups: readonly RuleGroup[]) {
    this.#test = test
    this.#file = file
    this.#groups = groups.map((group) => ({ group, state: newGroupState(group.rules, true) }))
    const { externalLabels, externalUrl } = test
    this.#context = {
      store: new Store(new Map()),
      options: { subqueryStep: file.interval },
      externalLabels,
      externalUrl,
      changed: () => {},
      notify: () => {},
    }
  }

  failures(): string[] {
    try {
      const { alerts, expressions, start } = this.#test
      const end = start + Math.max(0, ...[...alerts, ...expressions].map(({ at }) => at))
      const failures: string[] = []
      const load = this.#loader()
      for (let time = start; time <= end; time += this.#file.interval) {
        load(time)
        const broken = this.#evaluate(time)
        if (broken.length > 0) return [...failures, ...broken]
        const due = alerts
          .filter(({ at }) => time <= start + at && start + at < time + this.#file.interval)
          .sort((a, b) => a.at - b.at)
        failures.push(...due.flatMap((test) => this.#checkAlerts(test)))
      }
      return [...failures, ...expressions.flatMap((test) => this.#checkExpression(test))]
    } catch (error) {
      if (error instanceof PromqlError) return [`    ${error.message}`]
      throw error
    }
  }

  /** Loads the values of the test's series up to a time, as they would have been scraped by then. */
  #loader(): (until: number) => void {
    const { series, interval, start } = this.#test
    const waiting = series.map((one) => ({ ...parseSeriesNotation(`${one.series} ${one.values}`), next: 0 }))
    return (until) => {
      for (const one of waiting) {
        for (; one.next < one.values.length && start + one.next * interval <= until; one.next++) {
          const value = one.values[one.next]!
          if (value === 'histogram')
            throw new PromqlError(`${one.labels} has native histograms, which a lab does not support`)
          if (value !== 'none')
            this.#context.store.append(one.labels, start + one.next * interval, value === 'stale' ? null : value)
        }
      }
    }
  }

  #evaluate(time: number): string[] {
    return this.#groups.flatMap(({ group, state }) => {
      evaluateGroup(group, state, time, this.#context)
      return state.rules.flatMap(({ error }, i) =>
        error === ''
          ? []
          : [`    rule: ${getRuleName(group.rules[i]!)}, time: ${formatPromDuration(time)}, err: ${error}`],
      )
    })
  }

  #checkAlerts({ at, alert, expected }: AlertTest): string[] {
    const wanted = sorted(
      expected.map(({ labels, annotations }) => ({
        labels: Labels.of(Object.entries({ ...labels, alertname: alert })),
        annotations: Labels.of(Object.entries(annotations)),
      })),
    )
    const got = sorted(
      this.#groups.flatMap(({ group, state }) =>
        state.rules.flatMap((rule, i) => {
          const own = group.rules[i]!
          if (!isAlerting(own) || own.alert !== alert) return []
          return listActiveAlerts(rule)
            .filter((one) => one.state === 'firing')
            .map(({ labels, annotations }) => ({
              labels: Labels.of(Object.entries(labels)),
              annotations: Labels.of(Object.entries(annotations)),
            }))
        }),
      ),
    )
    const isSame = wanted.length === got.length && wanted.every((one, i) => keyOf(one) === keyOf(got[i]!))
    return isSame ? [] : [formatAlertMismatch(this.#test.name, alert, at, wanted, got)]
  }

  #checkExpression({ at, expr, expected }: ExpressionTest): string[] {
    try {
      const got = byLabels(query(expr, this.#test.start + at, this.#context))
      const wanted = byLabels(
        expected.map(({ labels, value }) => ({ labels: parseLabelNotation(labels === '' ? '{}' : labels), value })),
      )
      const isSame =
        wanted.length === got.length &&
        wanted.every(({ labels, value }, i) => labels.key === got[i]!.labels.key && this.#isEqual(value, got[i]!.value))
      return isSame ? [] : [formatSampleMismatch(expr, at, wanted, got)]
    } catch (error) {
      if (error instanceof PromqlError || error instanceof RuleError)
        return [`    expr: ${JSON.stringify(expr)}, time: ${formatPromDuration(at)}, err: ${error.message}`]
      throw error
    }
  }

  /** With `fuzzy_compare`, the next number up or down is as good. */
  #isEqual(wanted: number, got: number): boolean {
    return wanted === got || (this.#file.isFuzzy && Math.abs(wanted - got) <= Math.abs(wanted) * Number.EPSILON)
  }
}

const keyOf = ({ labels, annotations }: ShownAlert): string => labels.key + annotations.key
const sorted = (alerts: ShownAlert[]): ShownAlert[] => alerts.sort((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1))
const byLabels = (samples: readonly ShownSample[]): ShownSample[] =>
  [...samples].sort((a, b) => (a.labels.key < b.labels.key ? -1 : 1))
