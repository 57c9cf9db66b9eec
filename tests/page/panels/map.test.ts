import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { MS, SECOND } from '../../../src/lib/time.ts'
import { faults, functions, linkId, timeline, topology, type Leg } from '../../../src/views/reducers/index.ts'
import { layOutGraph } from '../../../src/page/panels/map/layout.ts'
import type { Placement } from '../../../src/page/panels/map/placement.ts'
import { CLIENT, linkText, buildMapContent, runsModels } from '../../../src/page/panels/map/map-content.ts'
import { describeProcessState } from '../../../src/page/panels/map/process-states.ts'
import { simplifyRoute, pointAt, smoothRoute } from '../../../src/page/panels/map/curves.ts'
import { createStableLayout } from '../../../src/page/panels/map/stable-layout.ts'
import {
  LAG_MS,
  MAX_DOTS,
  MIN_MS,
  emptyPlayout,
  scheduleDot,
  dropArrivedDots,
  steppingDots,
} from '../../../src/page/panels/map/dot-timing.ts'
import { script } from '../../views/reducers/events.ts'
import { lab } from './harness/lesson.ts'

const look = (s: ReturnType<typeof script>, now = SECOND) =>
  buildMapContent(lab, topology.apply(topology.create(), s.events), faults.apply(faults.create(), s.events), now)

describe('picture', () => {
  it('shows the lab before anything runs', () => {
    const { nodes, links } = look(script())
    expect(nodes.map((n) => [n.id, n.state])).toEqual([
      [CLIENT, 'outsider'],
      ['orders', 'waiting'],
      ['payments', 'waiting'],
    ])
    expect(links.map((l) => l.id)).toEqual([linkId(CLIENT, 'orders'), linkId('orders', 'payments')])
  })

  it('[U11] expects the calls that the files tell of, from every replica', () => {
    const [orders, payments] = lab.services as [(typeof lab.services)[0], (typeof lab.services)[0]]
    const kafka = {
      ...payments,
      name: 'kafka',
      broker: 'kafka' as const,
      environment: { KAFKA_ADVERTISED_LISTENERS: 'PLAINTEXT://kafka:9092,CONTROLLER://orders:9093' },
    }
    const environment = {
      KAFKA: 'kafka:9092',
      BOARD_URL: 'http://payments:8002/orders',
      NAME: 'orders',
      TRACES: 'https://example.org/payments',
    }
    const tracking = { ...orders, name: 'tracking', replicas: 2, published: [], dependsOn: [], environment }
    const grown = { ...lab, services: [{ ...orders, dependsOn: [] }, payments, tracking, kafka] }
    const { links } = buildMapContent(grown, topology.create(), faults.create(), 0, false, undefined, [
      'http://payments:8002/ledger',
      'http://example.org/',
    ])
    expect(links.map(({ from, to }) => `${from} ${to}`)).toEqual([
      'client orders',
      'client payments',
      'tracking-1 kafka',
      'tracking-2 kafka',
      'tracking-1 payments',
      'tracking-2 payments',
    ])
  })

  it('[U11] expects Prometheus to scrape its targets', () => {
    const [orders, payments] = lab.services as [(typeof lab.services)[0], (typeof lab.services)[0]]
    const prometheus = { targets: [{ host: 'orders' }], discoveries: [], alertmanagers: [] } as never
    const services = [orders, { ...payments, name: 'prometheus', broker: 'prometheus' as const, prometheus }]
    const { links } = buildMapContent({ ...lab, services }, topology.create(), faults.create(), 0)
    expect(links.map(({ id }) => id)).toEqual([linkId(CLIENT, 'orders'), linkId('prometheus', 'orders')])
  })

  it('[Q7] expects calls to a function and from it, as to any service, and shows what its environments do', async () => {
    const { functionsLab } = await import('./harness/functions-lab.ts')
    const functionLab = functionsLab()
    functionLab.services[0]!.environment = { THUMBNAILS: 'http://thumbnails:8080/' }
    const s = script()
    s.start(0, 'checkout')
    s.add(0, 'checkout', 'function.settings', { cloud: 'aws', memoryMb: 512 })
    for (let i = 1; i <= 300; i++)
      s.add(i, 'checkout', 'function.environment', { environment: `checkout-${i}`, state: 'starting' })
    const { nodes, links } = buildMapContent(
      functionLab,
      topology.apply(topology.create(), s.events),
      faults.create(),
      SECOND,
      false,
      undefined,
      [],
      functions.apply(functions.create(), s.events),
    )
    expect(links.map(({ from, to }) => `${from} ${to}`)).toEqual(['client checkout', 'checkout thumbnails'])
    expect(nodes.map(({ id, fleet }) => [id, fleet?.starting])).toEqual([
      [CLIENT, undefined],
      ['checkout', 300],
      ['thumbnails', 0],
    ])
  })

  it('tells model servers from other servers', () => {
    const [orders, payments] = lab.services as [(typeof lab.services)[0], (typeof lab.services)[0]]
    const { nodes } = buildMapContent(
      {
        ...lab,
        services: [
          orders,
          { ...payments, name: 'cache', broker: 'redis' },
          { ...payments, name: 'models', broker: 'triton' },
        ],
      },
      topology.create(),
      faults.create(),
      0,
    )
    expect(nodes.filter(runsModels).map(({ id, broker }) => [id, broker])).toEqual([['models', 'Triton']])
  })

  it('shows services on their way up from the moment that Run is pressed', () => {
    const s = script()
    const starting = () => buildMapContent(lab, topology.apply(topology.create(), s.events), faults.create(), 0, true)
    expect(starting().nodes.map((n) => n.state)).toEqual(['outsider', 'starting', 'starting'])
    expect(starting().nodes[1]!.look).not.toBe(look(s).nodes[1]!.look)
    s.start(0, 'orders')
    s.add(1, 'orders', 'process.ready', { port: 8001 })
    expect(starting().nodes[1]!.state).toBe('ready')
  })

  it('shows a fault on the links that it lies on, and only there', () => {
    const s = script()
    s.start(0, 'orders')
    s.start(0, 'payments')
    s.add(1, '', 'fault.arm', {
      id: 'f',
      spec: { type: 'latency', latency: 3000 },
      scope: { from: 'orders', to: 'payments' },
    })
    const [front, back] = look(s).links
    expect(front!.badge).toBeNull()
    expect(back!.badge).toMatchObject({ glyph: 'clock', text: '+3 s' })
    expect(back!.cut).toBe(false)
    s.add(2, '', 'fault.arm', { id: 'g', spec: { type: 'down' }, scope: { to: 'payments' } })
    expect(look(s).links[1]).toMatchObject({ cut: true, badge: { title: '3 s latency, down' } })
    expect(linkText(look(s).links[1]!)).toContain('orders to payments, fault: 3 s latency, down')
  })

  it('shows a fault of a process on its service, not on the links to it', () => {
    const s = script()
    s.start(0, 'orders')
    s.start(0, 'payments-1', 1, 'payments')
    s.start(0, 'payments-2', 1, 'payments')
    s.request(0, 1, 'orders', 'payments-1')
    const before = look(s)
    s.add(1, '', 'fault.arm', { id: 'f', spec: { type: 'hang' }, scope: { to: 'payments' } })
    s.add(2, '', 'fault.arm', {
      id: 'g',
      spec: { type: 'slow', delay: 200 },
      scope: { to: 'payments', mode: 'one' },
      chosen: ['payments-2'],
    })
    const { nodes, links } = look(s)
    const badges = Object.fromEntries(nodes.map((node) => [node.id, node.badge?.title ?? null]))
    expect(badges).toEqual({
      [CLIENT]: null,
      orders: null,
      payments: 'hang',
      'payments-1': 'hang',
      'payments-2': 'hang, 200 ms a step',
    })
    expect(nodes.find((node) => node.id === 'payments-2')!.badge).toMatchObject({ glyph: 'cross', text: 'hang +1' })
    expect(links.map((link) => link.badge)).toEqual(links.map(() => null))
    expect(nodes.at(-1)!.look).not.toBe(before.nodes.at(-1)!.look)
    s.add(3, '', 'fault.arm', { id: 'h', spec: { type: 'cold_start', startupDelay: 1000 }, scope: {} })
    expect(look(s).nodes.map((node) => node.faults.length)).toEqual([0, 1, 2, 2, 3])
  })

  it('[T4] shows a service whose event loop is blocked at that moment, and only then', () => {
    const s = script()
    s.start(0, 'orders')
    s.add(1, 'orders', 'process.ready', { port: 8001 })
    s.add(900, 'orders', 'process.blocked', { since: 400 * MS, what: 'time.sleep' })
    const whole = timeline.apply(timeline.create(), s.events)
    const at = (ms: number) =>
      buildMapContent(lab, topology.apply(topology.create(), s.events), faults.create(), ms * MS, false, whole)
        .nodes[1]!
    expect([399, 400, 900, 901].map((ms) => at(ms).blocked)).toEqual(['', 'time.sleep', 'time.sleep', ''])
    expect(at(400).look).not.toBe(at(399).look)
    expect(describeProcessState(at(400))).toEqual({ word: 'loop blocked', meaning: 'degraded' })
    expect(describeProcessState(at(399)).word).toBe('ready')
  })

  it('knows the last thing that went wrong with a service', () => {
    const s = script()
    s.start(0, 'orders')
    s.start(0, 'payments')
    s.add(10, 'orders', 'net.connect', { conn: 1, from: 'orders', to: 'payments', port: 8002 })
    expect(look(s).nodes.map((n) => n.lastError)).toEqual(['', '', ''])
    s.add(810, 'orders', 'net.close', { conn: 1, from: 'orders', to: 'payments' })
    const error = 'orders to payments, 00:00.810: gave up connecting after 800 ms'
    expect(look(s).nodes.map((n) => n.lastError)).toEqual(['', error, error])
  })

  it('knows a replica by its service', () => {
    const s = script()
    s.start(0, 'orders-1', 1, 'orders')
    s.request(0, 1, CLIENT, 'orders-1')
    s.add(2, '', 'fault.arm', { id: 'f', spec: { type: 'down' }, scope: { to: 'orders' } })
    expect(look(s).links.find((l) => l.to === 'orders-1')!.cut).toBe(true)
  })

  it('changes its look only when something that is drawn does', () => {
    const s = script()
    s.start(0, 'orders')
    const before = look(s)
    s.add(5, 'orders', 'stdout', { text: 'hello\n' })
    expect(look(s).nodes.map((n) => n.look)).toEqual(before.nodes.map((n) => n.look))
    s.request(5, 6, CLIENT, 'orders')
    expect(look(s).links[0]!.look).not.toBe(before.links[0]!.look)
  })
})

describe('place', () => {
  const graph = { nodes: look(script()).nodes, edges: look(script()).links }

  it('goes from left to right, within the room', () => {
    const { boxes, width, layers, scale } = layOutGraph(graph, { width: 430, height: 260 })
    expect(layers?.direction).toBe('LR')
    expect(width * scale).toBeLessThanOrEqual(430)
    expect(boxes.get(CLIENT)!.x).toBeLessThan(boxes.get('orders')!.x)
    expect(boxes.get('orders')!.x).toBeLessThan(boxes.get('payments')!.x)
  })

  it('goes down where it is narrow', () => {
    const { boxes, layers } = layOutGraph(graph, { width: 220, height: 500 })
    expect(layers?.direction).toBe('TB')
    expect(boxes.get(CLIENT)!.y).toBeLessThan(boxes.get('payments')!.y)
  })

  it('draws a call from edge to edge', () => {
    const { boxes, routes } = layOutGraph(graph, { width: 480, height: 260 })
    const [from, to] = [boxes.get('orders')!, boxes.get('payments')!]
    const route = routes.get(linkId('orders', 'payments'))!
    expect(pointAt(route, 0)).toEqual({ x: from.x + from.width / 2, y: from.y })
    expect(pointAt(route, 1).x).toBeCloseTo(to.x - to.width / 2 - 7)
    expect(pointAt(route, 0.5).x).toBeCloseTo(route.label.x - 3.5)
  })

  it('[U32] makes its boxes smaller, and scales its text down only as a last resort', () => {
    const drawnIn = (width: number, height: number) => {
      const drawn = layOutGraph(graph, { width, height })
      expect(drawn.width * drawn.scale).toBeLessThanOrEqual(width)
      expect(drawn.height * drawn.scale).toBeLessThanOrEqual(height)
      return `${drawn.density}${drawn.scale < 1 ? ', scaled' : ''}`
    }
    expect([drawnIn(800, 400), drawnIn(230, 120), drawnIn(100, 110), drawnIn(60, 60)]).toEqual([
      'full',
      'compact',
      'tiny',
      'tiny, scaled',
    ])
  })
})

describe('the ways of calls', () => {
  const names = ['client', 'a', 'b', 'c', 'd', 'e', 'f', 'g']
  const graphs = fc
    .record({
      count: fc.integer({ min: 2, max: names.length }),
      pairs: fc.uniqueArray(fc.tuple(fc.nat(7), fc.nat(7)), {
        minLength: 1,
        maxLength: 14,
        selector: ([a, b]) => a * 8 + b,
      }),
      upright: fc.boolean(),
    })
    .map(({ count, pairs, upright }) => ({
      nodes: names.slice(0, count).map((id) => ({ id, title: id, outsider: id === 'client' })),
      edges: pairs.flatMap(([a, b]) =>
        a < count && b < count && (a > 0 || b > 0)
          ? [{ id: linkId(names[a]!, names[b]!), from: names[a]!, to: names[b]! }]
          : [],
      ),
      upright,
    }))
  const placed = ({ nodes, edges, upright }: typeof graphs extends fc.Arbitrary<infer G> ? G : never) =>
    layOutGraph({ nodes, edges }, upright ? { width: 600, height: 3000 } : { width: 3000, height: 1000 })
  const covers = (box: { x: number; y: number; width: number; height: number }, x: number, y: number, margin = 0) =>
    Math.abs(x - box.x) < box.width / 2 + margin && Math.abs(y - box.y) < box.height / 2 + margin
  const hitsOf = (
    { boxes, routes }: Placement,
    test: (
      box: Parameters<typeof covers>[0],
      route: Placement['routes'] extends Map<string, infer R> ? R : never,
    ) => boolean,
  ) =>
    [...routes].flatMap(([id, route]) =>
      [...boxes.values()].filter((box) => test(box, route)).map((box) => `${id} meets ${box.id}`),
    )

  it('pass behind no service', async () => {
    await fc.assert(
      fc.property(graphs, (graph) => {
        const drawn = placed(graph)
        expect(drawn.routes.size).toBe(graph.edges.length)
        expect(hitsOf(drawn, (box, route) => route.steps.some(({ x, y }) => covers(box, x, y, -0.5)))).toEqual([])
      }),
      { numRuns: 300, seed: 7 },
    )
  })

  it('have labels that lie on no service', async () => {
    await fc.assert(
      fc.property(graphs, (graph) => {
        const drawn = placed(graph)
        expect(
          hitsOf(drawn, (box, { label, words }) => {
            if (words === 'hidden') return false
            const [width, height] = words === 'right' ? [66, 40] : words === 'on' ? [66, 30] : [60, 50]
            const middle = {
              x: words === 'right' ? label.x + 42 : label.x,
              y: words === 'below' ? label.y + 27 : label.y,
            }
            return (
              Math.abs(middle.x - box.x) < (width + box.width) / 2 &&
              Math.abs(middle.y - box.y) < (height + box.height) / 2
            )
          }),
        ).toEqual([])
      }),
      { numRuns: 300, seed: 7 },
    )
  })

  it("pass through no other link's label where calls lead on", async () => {
    const crossings = (graph: Parameters<typeof placed>[0]) => {
      const edges = graph.edges.filter(({ from, to }) => names.indexOf(from) < names.indexOf(to))
      const { routes } = layOutGraph({ nodes: graph.nodes, edges }, { width: 3000, height: 3000 })
      return [...routes].flatMap(([id, { steps }]) =>
        [...routes]
          .filter(
            ([other, { label }]) =>
              other !== id && steps.some(({ x, y }) => covers({ ...label, width: 58, height: 30 }, x, y)),
          )
          .map(([other]) => `${id} crosses ${other}`),
      )
    }
    await fc.assert(
      fc.property(graphs, (graph) => {
        expect(crossings(graph)).toEqual([])
      }),
      { numRuns: 300, seed: 7 },
    )
  })

  const chain = (...texts: string[]) =>
    texts.map((text) => ({ id: text, from: text.split('>')[0]!, to: text.split('>')[1]! }))

  it('[U11] find room between services that stay where they are', () => {
    const nodes = ['client', 'a', 'b', 'c'].map((id) => ({ id, title: id, outsider: id === 'client' }))
    const edges = chain('client>a', 'a>b', 'b>c', 'client>b', 'a>c', 'b>a', 'client>c')
    for (const room of [
      { width: 700, height: 400 },
      { width: 500, height: 900 },
    ]) {
      const place = createStableLayout()
      const first = place({ nodes, edges: edges.slice(0, 3) }, room)
      for (let n = 4; n <= edges.length; n++)
        expect(place({ nodes, edges: edges.slice(0, n) }, room).boxes).toBe(first.boxes)
      const drawn = place({ nodes, edges }, room)
      const crossed = [...drawn.routes].flatMap(([id, { label, words }]) =>
        [...drawn.routes]
          .filter(
            ([other, { steps }]) =>
              other !== id &&
              steps.some(({ x, y }) =>
                covers({ ...label, x: words === 'right' ? label.x + 36 : label.x, width: 50, height: 24 }, x, y),
              ),
          )
          .map(([other]) => `${other} crosses ${id}`),
      )
      expect(crossed).toEqual([])
      const labels = [...drawn.routes.values()].map(({ label }) => label)
      expect(labels).toHaveLength(edges.length)
      for (const [i, a] of labels.entries())
        for (const b of labels.slice(0, i))
          expect(Math.max(Math.abs(a.x - b.x) / 60, Math.abs(a.y - b.y) / 40)).toBeGreaterThan(1)
      // A new run has no calls yet, but the boxes keep their places.
      expect(place({ nodes, edges: edges.slice(0, 3) }, room).boxes).toBe(first.boxes)
    }
  })

  it('[U11] move no service and pass behind none, however small the room is', async () => {
    const rooms = fc.record({ width: fc.integer({ min: 150, max: 500 }), height: fc.integer({ min: 90, max: 300 }) })
    await fc.assert(
      fc.property(graphs, rooms, fc.nat(6), ({ nodes, edges }, room, known) => {
        const place = createStableLayout()
        const first = place({ nodes, edges: edges.slice(0, known) }, room)
        const drawn = place({ nodes, edges }, room)
        expect(drawn.boxes).toBe(first.boxes)
        expect(drawn.routes.size).toBe(edges.length)
        expect(hitsOf(drawn, (box, route) => route.steps.some(({ x, y }) => covers(box, x, y, -0.5)))).toEqual([])
      }),
      { numRuns: 60, seed: 7 },
    )
  })

  it('pass behind no service that stands where it stood before they came', async () => {
    await fc.assert(
      fc.property(graphs, fc.nat(3), ({ nodes, edges, upright }, known) => {
        const place = createStableLayout()
        for (let n = known; n <= edges.length; n++) {
          const drawn = place(
            { nodes, edges: edges.slice(0, n) },
            upright ? { width: 500, height: 3000 } : { width: 3000, height: 500 },
          )
          expect(drawn.routes.size).toBe(n)
          expect(hitsOf(drawn, (box, route) => route.steps.some(({ x, y }) => covers(box, x, y, -0.5)))).toEqual([])
        }
      }),
      { numRuns: 100, seed: 7 },
    )
  })

  it('keep apart where two services call each other, the one that leads on above', () => {
    const edges = ['client>a', 'a>b', 'b>a'].map((text) => ({
      id: text,
      from: text.split('>')[0]!,
      to: text.split('>')[1]!,
    }))
    const { routes } = layOutGraph(
      { nodes: ['client', 'a', 'b'].map((id) => ({ id, title: id, outsider: id === 'client' })), edges },
      { width: 600, height: 300 },
    )
    const [on, back] = [routes.get('a>b')!, routes.get('b>a')!]
    expect(back.label.y - on.label.y).toBeGreaterThan(40)
    expect(on.steps[0]!.y).toBeLessThan(back.steps.at(-1)!.y)
  })

  it('lead a call to oneself out of the service and back in', () => {
    const { boxes, routes } = layOutGraph(
      { nodes: [{ id: 'a', title: 'a', outsider: false }], edges: [{ id: 'aa', from: 'a', to: 'a' }] },
      { width: 400, height: 300 },
    )
    const [box, way] = [boxes.get('a')!, routes.get('aa')!]
    expect(way.length).toBeGreaterThan(60)
    expect(way.label.y).toBeGreaterThan(box.y + box.height / 2 + 12)
  })
})

describe('playout', () => {
  const leg = (exchange: number, way: Leg['way'], sent = 0, arrived = MS): Leg => ({
    exchange,
    way,
    sent,
    arrived,
    failed: false,
    label: '',
  })

  it('[U24] sums up the legs of a link as one dot each way, shows any failure, and moves on with each step', () => {
    const legs = [leg(1, 'request'), { ...leg(1, 'response'), failed: true }, leg(2, 'request'), leg(2, 'response')]
    const at = (step: number) =>
      steppingDots(
        legs.map((one) => ({ link: 'a', leg: one })),
        step,
      ).map(({ way, failed, share }) => `${way} ${failed ? 'failed' : 'fine'} ${share.toFixed(1)}`)
    expect(at(0)).toEqual(['request fine 0.2', 'response failed 0.8'])
    expect(at(1)).toEqual(['request fine 0.4', 'response failed 0.6'])
  })

  it('makes microseconds visible, in the order of cause and effect', () => {
    const playout = emptyPlayout()
    const outer = { id: 1, parent: null }
    const inner = { id: 2, parent: 1 }
    scheduleDot(playout, 'a', leg(1, 'request'), outer, 100, 1)
    scheduleDot(playout, 'b', leg(2, 'request'), inner, 100, 1)
    scheduleDot(playout, 'b', leg(2, 'response'), inner, 100, 1)
    scheduleDot(playout, 'a', leg(1, 'response'), outer, 100, 1)
    const [toOrders, toPayments, fromPayments, fromOrders] = playout.dots
    expect(toOrders!.end - toOrders!.start).toBe(MIN_MS)
    expect(toPayments!.start).toBe(toOrders!.end)
    expect(fromPayments!.start).toBe(toPayments!.end)
    expect(fromOrders!.start).toBe(fromPayments!.end)
  })

  it('gives a long journey its time at the speed of the run', () => {
    const playout = emptyPlayout()
    scheduleDot(playout, 'a', leg(1, 'request', 0, 3 * SECOND), { id: 1, parent: null }, 0, 1)
    scheduleDot(playout, 'a', leg(2, 'request', 0, 3 * SECOND), { id: 2, parent: null }, 0, 10)
    expect(playout.dots.map((d) => d.end)).toEqual([3000, MIN_MS])
  })

  it('never lags far behind, nor crowds a link', () => {
    const playout = emptyPlayout()
    for (let i = 0; i < 100; i++) scheduleDot(playout, 'a', leg(i, 'request'), { id: i, parent: i - 1 }, 0, 1)
    expect(playout.dots).toHaveLength(MAX_DOTS)
    expect(Math.max(...playout.dots.map((d) => d.start))).toBeLessThanOrEqual(LAG_MS)
  })

  it('follows a route within a pixel, with few of its points', () => {
    const bent = smoothRoute(
      [
        { x: 0, y: 0 },
        { x: 90, y: 70 },
        { x: 300, y: 70 },
      ],
      { x: 90, y: 70 },
      'LR',
    )
    const short = { ...bent, steps: simplifyRoute(bent.steps) }
    expect(short.steps.length).toBeLessThan(bent.steps.length / 3)
    for (let share = 0; share <= 1; share += 0.01)
      expect(
        Math.hypot(pointAt(bent, share).x - pointAt(short, share).x, pointAt(bent, share).y - pointAt(short, share).y),
      ).toBeLessThan(1)
  })

  it('forgets dots that have arrived, so that their link has room again', () => {
    const playout = emptyPlayout()
    const next = (wall: number) => scheduleDot(playout, 'a', leg(1, 'request'), { id: 1, parent: null }, wall, 1)
    for (let i = 0; i < MAX_DOTS; i++) next(0)
    dropArrivedDots(playout, MIN_MS - 1)
    expect(next(MIN_MS - 1)).toBeNull()
    dropArrivedDots(playout, MIN_MS)
    expect(next(MIN_MS)).toMatchObject({ start: MIN_MS, end: 2 * MIN_MS })
  })
})
