import { describe, expect, it } from 'vitest'
import { MS, SECOND } from '../../../src/lib/time.ts'
import { countsAt, fold, functions, createFoldSnapshots, linkId, topology } from '../../../src/views/reducers/index.ts'
import { script } from './events.ts'

/** A function with three environments: one busy, one warm, one in its cold start; and a request that is turned away. */
function fleet() {
  const s = script()
  s.start(0, 'hello')
  s.add(0, 'hello', 'function.settings', { cloud: 'aws', memoryMb: 512 })
  for (const n of [1, 2, 3])
    s.add(10 * n, 'hello', 'function.environment', { environment: `hello-${n}`, state: 'starting' })
  for (const n of [1, 2])
    s.add(100 + n, 'hello', 'function.start', { id: `r${n}`, environment: `hello-${n}`, initMs: 90 })
  s.add(150, 'hello', 'function.end', {
    id: 'r1',
    environment: 'hello-1',
    outcome: 'ok',
    durationMs: 49,
    billedMs: 139,
    memoryMb: 512,
  })
  s.add(160, 'hello', 'function.throttled', { id: 'r9', reason: 'all environments are busy' })
  return s
}
const at = (s: ReturnType<typeof fleet>, ms: number) =>
  countsAt(
    functions
      .apply(
        functions.create(),
        s.events.filter(({ t }) => t <= ms * MS),
      )
      .all.get('hello')!,
    ms * MS,
  )

describe('[Q7] the environments of a function', () => {
  it('are cold, busy and warm as they were at the moment in view', () => {
    const s = fleet()
    expect(at(s, 20)).toEqual({ starting: 2, busy: 0, warm: 0, throttled: 0 })
    expect(at(s, 120)).toEqual({ starting: 1, busy: 2, warm: 0, throttled: 0 })
    expect(at(s, 200)).toEqual({ starting: 1, busy: 1, warm: 1, throttled: 1 })
    s.add(300, 'hello', 'function.environment', { environment: 'hello-1', state: 'gone' })
    expect(at(s, 300)).toEqual({ starting: 1, busy: 1, warm: 0, throttled: 1 })
    expect(countsAt(functions.apply(functions.create(), s.events).all.get('hello')!, 20 * SECOND).throttled).toBe(0)
    s.add(400, 'hello', 'process.exit', { code: 137, cause: 'crash', detail: 'SIGKILL' })
    expect(at(s, 400)).toMatchObject({ starting: 0, busy: 0, warm: 0 })
  })

  it('are the same after going back to a state that was kept', () => {
    const { events } = fleet()
    const view = fold(functions, events, createFoldSnapshots(3))
    const states = events.map((_event, i) =>
      countsAt(view.at(i + 1).all.get('hello') ?? { environments: new Map(), throttled: [] }, SECOND),
    )
    const again = events
      .map((_event, i) => i)
      .reverse()
      .map((i) => countsAt(view.at(i + 1).all.get('hello') ?? { environments: new Map(), throttled: [] }, SECOND))
    expect(again.reverse()).toEqual(states)
  })
})

describe('[Q7] on the map', () => {
  it('what an environment does counts as its function\u2019s, and what the two tell each other does not count', () => {
    const s = fleet()
    s.start(20, 'hello-1', 1, 'hello')
    s.start(20, 'db')
    const call = s.request(120, 121, 'hello-1', 'db')
    s.response(122, 123, call, 'db', 'hello-1')
    s.request(124, 125, 'hello-1', 'hello', { path: '/2018-06-01/runtime/invocation/next' })
    s.add(200, 'hello-1', 'process.exit', { code: 137, cause: 'stop', detail: '' })
    const view = topology.apply(topology.create(), s.events)
    expect([...view.processes.keys()]).toEqual(['hello', 'db'])
    expect([...view.links.keys()]).toEqual([linkId('hello', 'db')])
    expect(view.links.get(linkId('hello', 'db'))).toMatchObject({ requests: 1, traffic: { times: [123 * MS] } })
    expect(view.processes.get('hello')?.state).toBe('starting')
  })
})
