import { describe, expect, it } from 'vitest'
import type { Condition } from '../../../src/contract/lesson-steps.ts'
import { readCondition } from '../../../src/course/lesson/step-conditions.ts'
import { describeWait } from '../../../src/views/reducers/describe-wait.ts'
import { metConditions } from '../../../src/views/reducers/index.ts'
import { script } from './events.ts'

const names: Parameters<typeof describeWait>[2] = {
  requests: [{ name: 'Show it', method: 'GET', url: 'http://orders:8001/orders/7', headers: [], body: '' }],
  faults: [{ name: 'Slow', spec: { type: 'latency', latency: 3000 }, scope: { to: 'payments' } }],
}
const read = (text: string): Condition =>
  readCondition(text, { ...names, services: ['orders'], files: ['main.py'], checks: ['test_it'] })

describe('[D1] what a step waits for', () => {
  it.each([
    ['request show-it gets 403', '“Show it” to get 403, but it got 200'],
    ['request show-it gets no response', '“Show it” to get no response, but it got 200'],
    ['request show-it gets 2xx within 20ms', '“Show it” to get 2xx within 20 ms, but it got 200 after 50 ms'],
    ['service orders returns 503', 'a request to orders to get 503, but it got 200'],
    [
      'request show-it gets 200 while fault slow is active',
      '“Show it” to be sent while “Slow” is active, but it was sent without that fault',
    ],
  ])('after a response of 200 in 50 ms: %s', (text, words) => {
    const [log, reducer] = [script(), metConditions([read(text)])]
    log.response(60, 60, log.request(10, 12, 'client', 'orders'), 'client', 'orders')
    expect(describeWait(read(text), reducer.apply(reducer.create(), log.events).misses.get(0), names)).toBe(words)
  })

  it.each([
    ['request show-it gets 500', '“Show it” to be sent'],
    ['fault slow is cleared', 'the fault “Slow” to be cleared'],
    ['service orders restarts while fault slow', 'orders to restart while “Slow” is active'],
    ['message paid is delivered', 'a message on paid to be delivered'],
    ['kubectl get pods succeeds', '“kubectl get pods” to succeed'],
    ['deployment orders stalls', 'the rollout of orders to stall'],
    ['pod orders restarts', 'a pod of orders to be restarted'],
    ['file main.py is edited', 'an edit of main.py'],
  ])('before anything has happened: %s', (text, words) =>
    expect(describeWait(read(text), undefined, names)).toBe(words),
  )
})
