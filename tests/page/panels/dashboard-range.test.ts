import { expect, it } from 'vitest'
import { SECOND } from '../../../src/lib/time.ts'
import { dashboardRange, type DashboardRange } from '../../../src/page/panels/metrics/dashboards/range.ts'

it.each<[string, DashboardRange, number, number, number[]]>([
  ['the last seconds, in steps', 30, 101, 101, [75, 105]],
  ['its full length in a young run', 300, 20, 20, [0, 300]],
  ['the same period after a click in it', 30, 80, 101, [75, 105]],
  ['the seconds before an earlier moment', 30, 42, 101, [15, 45]],
  ['what the time bar shows', 'zoom', 101, 101, [10, 20]],
])('[M8] a dashboard shows %s', (_, chosen, now, end, seconds) => {
  const { from, to } = dashboardRange(chosen, [10 * SECOND, 20 * SECOND], { now: now * SECOND, end: end * SECOND })
  expect([from / SECOND, to / SECOND]).toEqual(seconds)
})
