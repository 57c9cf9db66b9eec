import { describe, expect, it } from 'vitest'
import { SECOND } from '../../../src/lib/time.ts'
import { readFilter, traces } from '../../../src/views/reducers/index.ts'
import { script } from './events.ts'

const s = script()
for (const name of ['orders', 'payments']) s.start(0, name)
const quick = s.request(0, 1, 'client', 'orders', { method: 'POST', path: '/orders' })
s.response(9, 10, quick, 'client', 'orders', 201)
const slow = s.request(100, 101, 'client', 'orders', { path: '/orders/7' })
const inner = s.request(102, 103, 'orders', 'payments', { path: '/charges' })
s.response(2000, 2001, inner, 'orders', 'payments', 503)
s.response(2002, 2003, slow, 'client', 'orders', 200)
s.request(3000, 3001, 'client', 'payments', { path: '/health' })
const { roots } = traces.apply(traces.create(), s.events)

const found = (text: string, now = 4 * SECOND): string[] | string => {
  const filter = readFilter(text)
  if ('error' in filter) return filter.error
  return roots.filter((root) => filter.test === null || filter.test(root, now)).map(({ name }) => name)
}
const [POST, GET, HEALTH] = ['POST /orders', 'GET /orders/7', 'GET /health']

describe('[U15] a filter of requests', () => {
  it.each([
    ['', [POST, GET, HEALTH]],
    ['  ', [POST, GET, HEALTH]],
    ['status>=500', [GET]],
    ['status=2xx', [POST, GET]],
    ['STATUS:201', [POST]],
    ['duration>1s', [GET]],
    ['duration<=10ms', [POST]],
    ['duration>.5s orders', [GET]],
    ['payments', [GET, HEALTH]],
    ['service=payments status>=500', [GET]],
    ['method=post', [POST]],
    ['path=/charges', [GET]],
    ['status>=500 or method=post', [POST, GET]],
    ['-payments', [POST, GET]],
    ['service!=payments and method!=post', [GET]],
    ['failed', [GET]],
    ['waiting', [HEALTH]],
    ['"/orders/7"', [GET]],
    ['or', [POST, GET, HEALTH]],
    ['nothing', []],
  ])('%j finds %j', (text, names) => expect(found(text)).toEqual(names))

  it('looks at the moment that is shown', () => expect(found('waiting', SECOND)).toEqual([GET, HEALTH]))

  it.each([
    ['status>=bad', '"bad" is not a status. Write status>=500, status=404 or status=5xx.'],
    ['duration>1', '"1" is not a duration. Include the unit: duration>200ms or duration>1.5s.'],
    ['latency>1s', 'You cannot filter by "latency". Use status, duration, path, method or service.'],
    ['service>orders', 'A service cannot be compared with < or >. Write service=orders.'],
    ['-', 'Add a value after "-".'],
  ])('%j says what is wrong', (text, error) => expect(found(text)).toBe(error))
})
