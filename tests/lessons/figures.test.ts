import fs from 'node:fs'
import path from 'node:path'
import { expect, it, vi } from 'vitest'
import { ROOT } from '../../src/node/system/paths.ts'
import type { LabEvent } from '../../src/contract/events.ts'
import { loadLesson } from '../../src/course/lesson/load.ts'
import { overlay } from '../../src/course/lesson/overlay.ts'
import { readLab } from '../../src/lab/read-lab.ts'
import { MS, SECOND } from '../../src/lib/time.ts'
import { computeMonthlyBill, functionPrices, ledger, monthOfTraffic } from '../../src/views/cost/index.ts'
import { readDashboard } from '../../src/views/metrics/grafana/dashboard.ts'
import { latestTraffic } from '../../src/views/metrics/latest-traffic.ts'
import { collectServiceCalls } from '../../src/views/metrics/service-calls.ts'
import { serviceRows } from '../../src/views/metrics/service-table.ts'
import { traces } from '../../src/views/reducers/index.ts'
import { grade } from '../checks/grade/harness.ts'

/** Metrics and Cost show the figures that the lessons' texts promise, in real runs of their labs. */
vi.setConfig({ testTimeout: 120_000 })

type Texts = Record<string, string>

async function filesOf(id: string): Promise<{ start: Texts; solved: Texts; checks: Texts }> {
  const { start, solution, checks } = (await loadLesson(path.join(ROOT, 'lessons', id))).lesson
  return { start, solved: overlay(start, solution), checks } as Awaited<ReturnType<typeof filesOf>>
}

/** Runs lines of a check. It fails on purpose, because only a failed check keeps its log. */
async function logOf(files: Texts, ...lines: string[]): Promise<LabEvent[]> {
  const program = ['def test_play(lab):', ...lines, 'raise AssertionError("played")'].join('\n    ')
  const { results, logs } = await grade(files, { 'checks/test_play.py': program })
  expect(results[0]!.message).toMatch(/played$/)
  return [...logs.values()].flat()
}

/** The table of the latest traffic. Each row is first compared with the raw requests and responses of the log. */
function tableOf(events: readonly LabEvent[]) {
  const view = traces.apply(traces.create(), events)
  const range = latestTraffic(collectServiceCalls(view), events.at(-1)!.t + 20 * SECOND)!
  const rows = serviceRows(view, range, null)
  const sent = new Map(events.flatMap((one) => (one.kind === 'http.request' ? [[one.exchange, one.sent]] : [])))
  for (const { service, values } of rows) {
    const took = events
      .filter((one) => one.kind === 'http.response')
      .filter(({ from, to, t }) => to === service && from !== 'prometheus' && t > range.from && t <= range.to)
      .map(({ exchange, t }) => t - sent.get(exchange)!)
      .sort((a, b) => a - b)
    expect(values.requests, service).toBe(took.length)
    for (const percent of [50, 95, 99] as const) {
      // The panel also counts the time to connect.
      const more = values[`p${percent}`]! - took.find((_, i) => (i + 1) * 100 >= percent * took.length)!
      expect(more >= 0 && more < 2 * MS, `p${percent} of ${service} differs by ${more} ns`).toBe(true)
    }
  }
  return Object.fromEntries(rows.map(({ service, values, outliers }) => [service, { ...values, outliers }]))
}

it('[U34] "Find the culprit": three services have a p99 above 1.5 s, and history gets four times the requests', async () => {
  const { start } = await filesOf('05-observability/05-culprit')
  const { customers: _, ...table } = tableOf(await logOf(start, 'lab.post("http://customers:8000/visits", json={})'))
  const slow = Object.keys(table).filter((name) => table[name]!.p99! > 1.5 * SECOND && table[name]!.outliers.p99)
  expect(slow).toEqual(['shop', 'payments', 'fraud'])
  const { fraud, history } = table
  expect([fraud!.requests, Math.round(history!.requests! / 60), history!.errors]).toEqual([60, 4, 0])
  expect([history!.p50!, history!.p99!].map((ns) => (ns / SECOND).toFixed(1))).toEqual(['0.1', '0.1'])
  expect(Object.keys(table).filter((name) => table[name]!.outliers.rate)).toEqual(['history'])
})

it('[U34] "Rate, errors, duration": if every tenth request takes 2 s, so do p95 and p99', async () => {
  const { start } = await filesOf('05-observability/02-metrics')
  const slowDown = 'lab.put("http://payments:8002/mood", json={"every": 10, "pause": 2})'
  const { p50, p95, p99, rate } = tableOf(await logOf(start, slowDown, 'lab.sleep(30)'))['orders']!
  expect([(p50! / SECOND).toFixed(2), (p95! / SECOND).toFixed(1), (p99! / SECOND).toFixed(1)]).toEqual([
    '0.02',
    '2.0',
    '2.0',
  ])
  expect(Math.round(rate!)).toBe(2)
})

it('[M6] "Rate, errors, duration": the files in its text give the learner a dashboard', async () => {
  const { solved } = await filesOf('05-observability/02-metrics')
  const text = fs.readFileSync(path.join(ROOT, 'lessons/05-observability/02-metrics/lesson.md'), 'utf8')
  const part = text.slice(text.indexOf('## A dashboard of your own'))
  const blocks = [...part.matchAll(/^```\w+\n(.*?)^```/gms)].map(([, code]) => code!)
  const files = Object.fromEntries([...part.matchAll(/`(grafana\/\S+)`/g)].map(([, name], i) => [name!, blocks[i]!]))
  const { lab, problems } = readLab({ ...solved, ...files, 'compose.yaml': solved['compose.yaml']! + blocks.at(-1)! })
  expect(problems).toEqual([])
  const { sources, dashboards } = lab!.services.at(-1)!.grafana!
  expect(sources).toMatchObject([{ host: 'prometheus', isDefault: true }])
  const [panel] = readDashboard(dashboards[0]!).panels
  expect(panel!.missing).toEqual([])
  expect(solved['rules.yml']).toContain(`record: ${panel!.targets[0]!.expression}\n`)
})

it('[U35] "What does it cost?": the panel has the prices that the checks compute', async () => {
  const { start, solved, checks } = await filesOf('06-serverless/05-cost')
  const wasteful = { ...start, 'compose.yaml': start['compose.yaml']!.replace('SIZE: 128', 'SIZE: 4096') }
  const shown = async (files: Texts) => {
    const order = 'lab.publish("aws", "orders", json={"item": "cup", "email": "a@example.com"}, times=10)'
    const events = await logOf(files, 'lab.get("http://receipts:8080/receipts/o-1")', order, 'lab.sleep(15)')
    const [all, now] = [ledger.apply(ledger.create(), events), events.at(-1)!.t]
    const prices = Object.fromEntries(functionPrices(all, now).map((price) => [price.name, price]))
    return {
      receipts: prices['receipts']!.calls!,
      mails: prices['mails']!.messages!,
      month: computeMonthlyBill(all, monthOfTraffic(all, now)).month,
    }
  }
  const graded = await grade(wasteful, checks)
  const checked = (name: string) => Number(/\$([\d.]+\d)/.exec(graded.of(name).message)![1])
  const before = await shown(wasteful)
  expect(before.receipts.perMillion / checked('test_receipts_bill')).toBeCloseTo(1, 1)
  expect(before.mails.count).toBe(10)
  expect(before.mails.perMillion / checked('test_mails_bill')).toBeCloseTo(1, 1)
  expect(before.mails.withColdStarts).toBeGreaterThanOrEqual(checked('test_mails_bill') - 0.01)
  const after = await shown(solved)
  expect(after.receipts.perMillion).toBeLessThan(9)
  expect(after.mails.withColdStarts).toBeLessThan(0.75)
})
