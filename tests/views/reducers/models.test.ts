import { beforeAll, describe, expect, it } from 'vitest'
import type { LabEvent } from '../../../src/contract/events.ts'
import type { ModelCard, GroundTruth } from '../../../src/contract/model-card.ts'
import type { ModelFact } from '../../../src/contract/model-events.ts'
import { SECOND } from '../../../src/lib/time.ts'
import {
  classifyDrift,
  driftAt,
  computeVersionStats,
  modelRuns,
  buildModelViews,
  computeModelOutcomes,
  computePsi,
  computeVersionShares,
  traces,
  getTruthReducer,
  listDriftFields,
  windowEnds,
  type ModelView,
} from '../../../src/views/reducers/index.ts'
import { modelsRun } from '../../page/panels/harness/models-lab.ts'
import { script } from './events.ts'

const view = (events: readonly LabEvent[], cards: readonly ModelCard[]): ModelView[] =>
  buildModelViews({
    runs: modelRuns.apply(modelRuns.create(), events),
    traces: traces.apply(traces.create(), events),
    events,
    cards,
    truthOf: ({ truth }) => truth && getTruthReducer(truth).apply(getTruthReducer(truth).create(), events),
  })

/** Version 2 is a shadow for a minute, then answers a quarter of the requests. After two minutes the orders change. */
describe('[I12] two versions in one run', () => {
  let events: LabEvent[]
  let cards: ModelCard[]
  let model: ModelView
  const times = windowEnds({ from: 0, to: 180 * SECOND }, 20 * SECOND, 180 * SECOND)
  beforeAll(async () => {
    const run = await modelsRun()
    events = run.events
    cards = run.lab.models!
    model = view(events, cards)[0]!
  })

  it('are one model, and the shadow is told from the version that answers', () => {
    expect(model.versions.map(({ label, card }) => [label, card?.version])).toEqual([
      ['1', '1'],
      ['2', '2'],
    ])
    const [first, second] = model.versions
    expect(first!.shadows.size).toBe(0)
    expect([...second!.shadows].every(({ t }) => t < 61 * SECOND)).toBe(true)
    expect(second!.shadows.size).toBe(second!.runs.filter(({ t }) => t < 60 * SECOND).length)
    expect(computeVersionStats(model, second!, { from: 0, to: 50 * SECOND }).share).toBe(0)
  })

  it('have the share of the answers that they gave', () => {
    const [first, second] = computeVersionShares(model, times, 20 * SECOND)
    expect(first!.slice(0, 3)).toEqual([1, 1, 1])
    for (const share of second!.slice(3)) expect(share).toBeGreaterThan(0.1)
    expect(first!.map((share, i) => share! + second![i]!)).toEqual(times.map(() => expect.closeTo(1, 9) as number))
  })

  it('are compared with what happened, which arrives later and has the same id', () => {
    const sent = events.find((event) => event.kind === 'http.response')!
    const { order_id, minutes } = JSON.parse(sent.kind === 'http.response' ? sent.body.text : '') as {
      order_id: number
      minutes: number
    }
    const told = events
      .flatMap((event) =>
        event.kind === 'bus.produce'
          ? [{ ...(JSON.parse(event.body.text) as { order_id: number; minutes: number }), t: event.t }]
          : [],
      )
      .find((one) => one.order_id === order_id)!
    expect(model.predictions[0]).toMatchObject({
      t: sent.t,
      value: minutes,
      isShadow: false,
      actual: { t: told.t, value: told.minutes },
    })
    expect(model.predictions[1]).toMatchObject({ t: sent.t, isShadow: true, actual: { value: told.minutes } })
  })

  it('show that version 2 is wrong about villages, before which it was the better one', () => {
    const {
      errors: [first, second],
      actual,
      predicted,
    } = computeModelOutcomes(model, times, 20 * SECOND)
    expect(second![1]!).toBeLessThan(first![1]!)
    expect(second![6]!).toBeGreaterThan(2 * first![6]!)
    expect(Math.abs(predicted[0]![1]! - actual[1]!)).toBeLessThan(2)
    // Of the last orders only the quick ones have arrived.
    expect(actual.at(-1)).toBeNull()
    expect(computeVersionStats(model, model.versions[0]!, { from: 0, to: 5 * SECOND }).error).toBeNull()
  })

  it('drift once the orders are not like those of the training', () => {
    const [distance, waiting] = listDriftFields(model.versions[0]!)
    expect([distance!.field.name, waiting!.field.name]).toEqual(['distance_km', 'waiting'])
    expect(driftAt(distance!, 10 * SECOND)).toBeNull()
    expect(classifyDrift(driftAt(distance!, 110 * SECOND)!)).toBe('little')
    expect(classifyDrift(driftAt(distance!, 170 * SECOND)!)).toBe('much')
    expect(classifyDrift(driftAt(waiting!, 170 * SECOND)!)).toBe('little')
  })

  it('need no cards: the first output is the prediction then', () => {
    const [alone] = view(events, [])
    expect(alone).toMatchObject({ name: 'delivery-time', hasTruth: false })
    expect(alone!.versions.map(({ label, runs }) => [label, runs.length])).toEqual(
      model.versions.map(({ label, runs }) => [label, runs.length]),
    )
    expect(alone!.predictions).toHaveLength(alone!.versions[0]!.runs.length + alone!.versions[1]!.runs.length)
  })
})

describe('[I12] where the truth is', () => {
  const found = (truth: GroundTruth, build: (s: ReturnType<typeof script>) => void) => {
    const s = script()
    build(s)
    const { predictions, actual } = getTruthReducer(truth).apply(getTruthReducer(truth).create(), s.events)
    return {
      predictions: predictions.map(({ id, value }) => [id, value]),
      actual: [...actual.values()].map(({ id, value }) => [id, value]),
    }
  }
  const ask = (
    s: ReturnType<typeof script>,
    method: string,
    path: string,
    sent: unknown,
    answered: unknown,
    status = 200,
  ) => {
    const exchange = s.request(0, 1, 'client', 'eta', { method, path, body: { text: JSON.stringify(sent), size: 0 } })
    s.response(2, 3, exchange, 'client', 'eta', status, {
      body: { text: typeof answered === 'string' ? answered : JSON.stringify(answered), size: 0 },
    })
  }
  const truth: GroundTruth = {
    id: 'order_id',
    prediction: { request: { method: 'POST', path: '/predict' }, value: 'minutes' },
    actual: { request: { method: 'POST', path: '/orders/{order_id}/delivered' }, value: 'took' },
  }

  it('finds ids in requests, responses and paths, and takes lists in their order', () => {
    expect(
      found(truth, (s) => {
        ask(s, 'POST', '/predict', { order_id: 7 }, { minutes: 31 })
        ask(
          s,
          'POST',
          '/predict?debug=1',
          { orders: [{ order_id: 8 }, { order_id: 9 }] },
          { predictions: [{ minutes: 20 }, { minutes: 21 }] },
        )
        ask(s, 'POST', '/orders/7/delivered', { took: 33 }, { ok: true })
      }),
    ).toEqual({
      predictions: [
        ['7', 31],
        ['8', 20],
        ['9', 21],
      ],
      actual: [['7', 33]],
    })
  })

  it('passes over errors, other requests and what is not JSON', () => {
    expect(
      found(truth, (s) => {
        ask(s, 'POST', '/predict', { order_id: 7 }, { minutes: 31 }, 503)
        ask(s, 'GET', '/predict', { order_id: 7 }, { minutes: 31 })
        ask(s, 'POST', '/predict', { order_id: 7 }, '<p>31</p>')
        ask(s, 'POST', '/predict', { order_id: 7 }, { minutes: [1, 2] })
      }),
    ).toEqual({ predictions: [], actual: [] })
  })

  it('compares classes as a share of wrong ones', () => {
    const s = script()
    const run = (label: string): ModelFact => ({
      model: 'next',
      version: '1',
      hash: 'a',
      rows: 1,
      durationMs: 6,
      inputs: [],
      outputs: [{ name: 'label', type: 'string', shape: [1], values: [label] }],
    })
    for (const [id, label, happened] of [
      ['1', 'buys', 'buys'],
      ['2', 'buys', 'leaves'],
    ] as const) {
      const exchange = s.request(0, 1, 'client', 'eta', {
        method: 'POST',
        path: '/predict',
        body: { text: JSON.stringify({ order_id: id }), size: 0 },
      })
      s.add(2, 'eta', 'model.run', { ...run(label), aside: { work: [exchange, 1e6] } })
      s.response(2, 3, exchange, 'client', 'eta', 200, { body: { text: JSON.stringify({ minutes: label }), size: 0 } })
      ask(s, 'POST', `/orders/${id}/delivered`, { took: happened }, {})
    }
    const card: ModelCard = {
      file: '',
      model: 'next',
      version: '1',
      hash: 'a',
      predicts: '',
      inputs: [],
      outputs: [],
      data: {},
      figures: [],
      limits: [],
      truth,
    }
    const [model] = view(s.events, [card])
    expect(computeVersionStats(model!, model!.versions[0]!, { from: 0, to: SECOND }).error).toBe(0.5)
  })
})

describe('[I13] the Population Stability Index', () => {
  const even = Array.from({ length: 100 }, (_, i) => i)
  it('is near zero for the same distribution, and grows as values move', () => {
    const training = { quantiles: [0, 25, 50, 75, 100] }
    expect(computePsi(training, even)).toBeCloseTo(0, 2)
    // Nothing in the lowest fifth, twice as much in the highest: 0.2 ln 200 and 0.2 ln 2, but for the rest of the
    // first.
    expect(
      computePsi(
        training,
        even.map((value) => (value <= 20 ? value + 80 : value)),
      ),
    ).toBeCloseTo(0.199 * Math.log(200) + 0.2 * Math.log(2), 1)
    expect(computePsi(training, even.slice(1))).toBeNull()
  })

  it('compares the shares of values, and counts new ones', () => {
    const training = {
      shares: [
        ['bike', 0.5],
        ['car', 0.5],
      ] as [string, number][],
    }
    expect(
      computePsi(
        training,
        even.map((i) => (i % 2 ? 'bike' : 'car')),
      ),
    ).toBeCloseTo(0)
    expect(
      computePsi(
        training,
        even.map((i) => (i % 2 ? 'bike' : 'drone')),
      )!,
    ).toBeGreaterThan(3)
  })

  it('takes true and false, which the log has as 1 and 0', () => {
    const shares: [string, number][] = [
      ['true', 0.5],
      ['false', 0.5],
    ]
    expect(
      computePsi(
        { shares },
        Array.from({ length: 100 }, (_, i) => i % 2),
      ),
    ).toBeCloseTo(0)
    expect(
      computePsi(
        { shares },
        Array.from({ length: 100 }, (_, i) => String(i % 2 === 0)),
      ),
    ).toBeCloseTo(0)
  })

  it('joins the values of an input with many, where chance alone would move some', () => {
    const hours = Array.from({ length: 24 }, (_, i): [string, number] => [String(i), 1 / 24])
    const found = Array.from({ length: 120 }, (_, i) => (i * i * 7) % 24)
    expect(
      computePsi(
        { shares: hours },
        even.map((i) => i % 24),
      ),
    ).toBeLessThan(0.02)
    expect(computePsi({ shares: hours }, found)).toBeGreaterThan(0.25)
  })

  it('takes inputs with a few values as they are: half of them may be zero', () => {
    expect(
      computePsi(
        { quantiles: [0, 0, 0, 1, 2] },
        even.map((i) => (i < 50 ? 0 : (i - 50) / 25)),
      ),
    ).toBeLessThan(0.1)
  })
})
