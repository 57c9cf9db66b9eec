import type { EventOf, LabEvent, WorkedOn } from '../../../contract/events.ts'
import type { FieldSource, GroundTruth } from '../../../contract/model-card.ts'
import { parseJson } from '../../../lib/parse-json.ts'
import type { Ns } from '../../../lib/time.ts'
import { reducer, type Reducer, type View } from '../reducer.ts'

/** A number, where true is 1 and false is 0, or the name of a class. */
export type Value = number | string

/** A value that the log shows, with the id of what it is about. */
export interface ObservedValue {
  t: Ns
  seq: number
  id: string
  value: Value
  /** Its place among the values of the same response or message. */
  row: number
  /** Who sent it, and the request with which it came or on which the sender was working. */
  from: string
  work: WorkedOn | undefined
}

export interface TruthView extends View {
  predictions: ObservedValue[]
  actual: Map<string, ObservedValue>
  /** Requests without a response yet, by their exchange. */
  open: Map<number, EventOf<'http.request'>>
}

const reducers = new Map<string, Reducer<TruthView>>()

/**
 * Finds the predictions and what happened in truth, as a model's card describes them. The same description gives the
 * same reducer.
 */
export function getTruthReducer(truth: GroundTruth): Reducer<TruthView> {
  const key = JSON.stringify(truth)
  let known = reducers.get(key)
  if (!known)
    reducers.set(
      key,
      (known = reducer<TruthView>(
        () => ({ version: 0, predictions: [], actual: new Map(), open: new Map() }),
        (state, event) => {
          take(state, event, truth)
        },
      )),
    )
  return known
}

function take(state: TruthView, event: LabEvent, truth: GroundTruth): void {
  const sides = [truth.prediction, truth.actual]
  switch (event.kind) {
    case 'http.request':
      if (sides.some((side) => varsIn(side, event) !== null)) state.open.set(event.exchange, event)
      return
    case 'http.failed':
      state.open.delete(event.exchange)
      return
    case 'http.response': {
      const request = state.open.get(event.exchange)
      state.open.delete(event.exchange)
      if (!request || event.status >= 400) return
      for (const side of sides) {
        const vars = varsIn(side, request)
        if (vars)
          keep(state, truth, side, pairsIn(truth.id, side.value, [event.body.text, request.body.text], vars), event, [
            request.conn,
            request.sent,
          ])
      }
      return
    }
    case 'bus.produce':
      for (const side of sides) {
        if (
          'topic' in side &&
          (event.channel === side.topic || event.routing === side.topic || event.queues?.includes(side.topic))
        )
          keep(state, truth, side, pairsIn(truth.id, side.value, [event.body.text], {}), event, event.aside?.work)
      }
  }
}

function keep(
  state: TruthView,
  truth: GroundTruth,
  side: FieldSource,
  pairs: readonly Pair[],
  { t, seq, process, ...event }: EventOf<'http.response' | 'bus.produce'>,
  work: WorkedOn | undefined,
): void {
  const from = event.kind === 'bus.produce' ? event.from : process
  pairs.forEach(({ id, value }, row) => {
    const found: ObservedValue = { t, seq, id, value, row, from, work }
    if (side === truth.prediction) state.predictions.push(found)
    else if (!state.actual.has(id)) state.actual.set(id, found)
  })
}

/** What the variables of a path stand for, with those of the query; null for a request of another kind. */
function varsIn(side: FieldSource, { method, path }: EventOf<'http.request'>): Record<string, string> | null {
  if (!('request' in side) || side.request.method !== method.toUpperCase()) return null
  const [own = '', query = ''] = path.split('?')
  const [wanted, found] = [side.request.path.split('/'), own.split('/')]
  if (wanted.length !== found.length) return null
  const vars = Object.fromEntries(new URLSearchParams(query))
  for (const [i, part] of wanted.entries()) {
    const name = /^\{(.+)\}$/.exec(part)?.[1]
    if (name !== undefined) vars[name] = found[i]!
    else if (part !== found[i]) return null
  }
  return vars
}

interface Pair {
  id: string
  value: Value
}

/** The values with their ids, from the first text that has them. Lists of both belong together by their order. */
function pairsIn(id: string, value: string, texts: readonly string[], vars: Readonly<Record<string, string>>): Pair[] {
  const read = texts.map((text) => parseJson(text, null))
  const first = (name: string): Value[] =>
    read.map((json) => namedIn(json, name.split('.'))).find((values) => values.length > 0) ?? []
  const [values, ids] = [first(value), first(id)]
  if (ids.length === 0 && Object.hasOwn(vars, id)) ids.push(vars[id]!)
  return ids.length === values.length ? values.map((one, i) => ({ id: String(ids[i]), value: one })) : []
}

/** All values of a name in a JSON value, at any depth. `path` is the end of the way to them. */
function namedIn(json: unknown, path: readonly string[], way: readonly string[] = []): Value[] {
  if (Array.isArray(json)) return json.flatMap((one) => namedIn(one, path, way))
  if (typeof json === 'object' && json !== null)
    return Object.entries(json).flatMap(([name, inner]) => namedIn(inner, path, [...way, name]))
  if (!path.every((step, i) => way[way.length - path.length + i] === step)) return []
  return typeof json === 'boolean' ? [Number(json)] : typeof json === 'number' || typeof json === 'string' ? [json] : []
}
