import { expect, it } from 'vitest'
import type { FunctionSchedule } from '../../../src/contract/function-schedule.ts'
import { SECOND } from '../../../src/lib/time.ts'
import { nextTime, readTimes } from '../../../src/lab/sam/schedule-times.ts'
import { booted, events, lab, service } from '../../kernel/fake-process.ts'
import { echoServer } from '../../kernel/scripts.ts'

// The examples of https://docs.aws.amazon.com/eventbridge/latest/userguide/eb-cron-expressions.html
it.each([
  ['cron(0 10 * * ? *)', '2026-01-31T11:00:00', '2026-02-01T10:00:00'],
  ['cron(0 18 ? * MON-FRI *)', '2026-01-30T18:00:00', '2026-02-02T18:00:00'],
  ['cron(0 8 1 * ? *)', '2026-01-31T00:00:00', '2026-02-01T08:00:00'],
  ['cron(0/15 * * * ? *)', '2026-01-31T11:31:00', '2026-01-31T11:45:00'],
  ['cron(0/5 8-17 ? * MON-FRI *)', '2026-01-30T17:55:00', '2026-02-02T08:00:00'],
  ['cron(0 9 ? * 2#1 *)', '2026-02-02T09:00:00', '2026-03-02T09:00:00'],
  ['cron(0 9 ? * 6L *)', '2026-01-31T00:00:00', '2026-02-27T09:00:00'],
  ['cron(0 9 L * ? *)', '2026-02-01T00:00:00', '2026-02-28T09:00:00'],
  ['cron(0 0 29 2 ? *)', '2026-01-01T00:00:00', '2028-02-29T00:00:00'],
  ['rate(5 minutes)', '2026-01-01T00:07:00', '2026-01-01T00:10:00'],
  ['at(2026-03-01T00:00:00)', '2026-01-01T00:00:00', '2026-03-01T00:00:00'],
  ['at(2026-03-01T00:00:00)', '2026-03-01T00:00:00', null],
])('[Q5] %s is due next after %s at %s', (expression, now, next) => {
  const at = nextTime(readTimes(expression)!, Date.UTC(2026, 0, 1), Date.parse(`${now}Z`))
  expect(at === null ? null : new Date(at).toISOString().slice(0, 19)).toBe(next)
})

it.each([
  'rate(0 minutes)',
  'rate(5 weeks)',
  'cron(0 10 * * * *)',
  'cron(0 10 ? * ? *)',
  'cron(60 * * * ? *)',
  'cron(0 10 * * ?)',
  'at(tomorrow)',
  '5 minutes',
])('[Q5] %s is no schedule', (expression) => {
  expect(readTimes(expression)).toBeNull()
})

it('[Q5] a schedule calls its function in virtual time, without waiting for it', async () => {
  const schedules: FunctionSchedule[] = [
    { name: 'Often', function: 'fn', expression: 'rate(1 minute)', kind: 'rule' },
    { name: 'Once', function: 'fn', expression: 'rate(1 hour)', kind: 'scheduler', input: '{"n": 1}' },
  ]
  const world = await booted({
    scripts: { fn: echoServer(8080) },
    lab: lab(service('schedule', { broker: 'scheduler', schedules }), service('fn', { ports: [8080] })),
  })
  await world.runUntil(3601 * SECOND)
  const requests = events(world, 'http.request')
  expect(requests.map(({ t }) => Math.round(t / SECOND))).toEqual([
    ...Array.from({ length: 60 }, (_, i) => 60 * (i + 1)),
    3600,
  ])
  expect(requests[0]!.headers).toContainEqual(['X-Amz-Invocation-Type', 'Event'])
  expect(JSON.parse(requests[0]!.body.text)).toMatchObject({
    'detail-type': 'Scheduled Event',
    source: 'aws.events',
    time: expect.stringMatching(/T00:01:00Z$/) as string,
    resources: ['arn:aws:events:us-east-1:000000000000:rule/Often'],
    detail: {},
  })
  expect(requests.filter(({ body }) => body.text === '{"n": 1}')).toHaveLength(1)
})

it('[Q5] a schedule runs from its start to its end', async () => {
  const at = (seconds: number): number => Date.UTC(2026, 0, 1, 0, 0, seconds)
  const schedules: FunctionSchedule[] = [
    { name: 'Some', function: 'fn', expression: 'rate(1 minute)', kind: 'scheduler', start: at(90), end: at(220) },
    { name: 'Later', function: 'fn', expression: 'rate(1 minute)', kind: 'scheduler', start: Date.UTC(2030, 0, 1) },
  ]
  const world = await booted({
    scripts: { fn: echoServer(8080) },
    lab: lab(service('schedule', { broker: 'scheduler', schedules }), service('fn', { ports: [8080] })),
  })
  await world.runUntil(600 * SECOND)
  expect(events(world, 'http.request').map(({ t }) => Math.round(t / SECOND))).toEqual([90, 150, 210])
})
