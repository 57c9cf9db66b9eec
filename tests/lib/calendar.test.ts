import { expect, it } from 'vitest'
import { httpDate, isoMillisecond, isoSecond, isoTime, logTime } from '../../src/lib/calendar.ts'

const LEAP_DAY = Date.UTC(2028, 1, 29, 12, 0, 10)

it('writes a time as each kind of server does', () => {
  expect([httpDate, isoMillisecond, isoSecond, isoTime, logTime].map((format) => format(LEAP_DAY + 250.9))).toEqual([
    'Tue, 29 Feb 2028 12:00:10 GMT',
    '2028-02-29T12:00:10.250Z',
    '2028-02-29T12:00:10Z',
    '2028-02-29T12:00:10.25Z',
    '29/Feb/2028:12:00:10 +0000',
  ])
})

it('drops the zeros of a fraction, and keeps those of the seconds', () => {
  expect([isoTime(LEAP_DAY), isoTime(LEAP_DAY + 5)]).toEqual(['2028-02-29T12:00:10Z', '2028-02-29T12:00:10.005Z'])
})
