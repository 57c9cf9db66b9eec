import type { Act, ActOfType } from '../../../src/checks/generate/acts.ts'
import { SECOND } from '../../../src/lib/time.ts'

const ORDERS = 'http://orders:8001'

export function sent(
  method: string,
  path: string,
  json: unknown,
  status: number,
  body: unknown,
  at = 0,
  elapsed = 0,
): ActOfType<'http'> {
  const headers: [string, string][] = json ? [['content-type', 'application/json']] : []
  const request = { id: 'a', method, url: ORDERS + path, headers, body: json ? JSON.stringify(json) : '' }
  return {
    seq: 0,
    at,
    type: 'http',
    request,
    times: 1,
    outcomes: [{ status, headers: [], body: JSON.stringify(body), elapsed }],
  }
}
const SLOW: Act = {
  seq: 0,
  at: 0,
  type: 'arm',
  id: 'f',
  spec: { type: 'latency', latency: 3000 },
  scope: { from: 'a', to: 'orders' },
}
export const ACTS: Act[] = [
  sent('POST', '/orders', { customer: 'Tusabe', quantity: 3 }, 201, {
    id: 'o-17',
    customer: 'Tusabe',
    total: 36,
    at: '2026-01-01T10:00',
  }),
  SLOW,
  sent('GET', '/orders/o-17', null, 503, { detail: 'Later' }, 30 * SECOND, 0.8 * SECOND),
  { seq: 0, at: 31 * SECOND, type: 'clear', id: 'f' },
]
