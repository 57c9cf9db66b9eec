import type { LabEvent } from '../../../contract/events.ts'
import type { ModelCard, ModelField } from '../../../contract/model-card.ts'
import type { TensorSample } from '../../../contract/model-events.ts'
import type { Ns } from '../../../lib/time.ts'
import { firstFrom } from '../binary-search.ts'
import type { TracesView } from '../traces/model.ts'
import {
  outputAt,
  locateOutputValue,
  findShadowRuns,
  findWorkedOnSpan,
  listSpanAncestry,
  type Place,
} from './predictions.ts'
import type { ModelRun, ModelRunsView } from './runs.ts'
import type { ObservedValue, TruthView, Value } from './ground-truth.ts'

/** A model with all versions that the project has or that have run. */
export interface ModelView {
  name: string
  versions: VersionView[]
  predictions: Prediction[]
  /** Some card says where the truth is. */ hasTruth: boolean
}

export interface VersionView {
  key: string
  /** 2, or the beginning of its hash if it has no version. */
  label: string
  card: ModelCard | null
  runs: ModelRun[]
  /** Those of its runs whose prediction was not used: another version answered. */
  shadows: Set<ModelRun>
}

/** A prediction of a version, with what happened in truth once that is known. */
export interface Prediction {
  t: Ns
  seq: number
  version: string
  isShadow: boolean
  value: Value
  actual: { t: Ns; value: Value } | null
}

interface Sources {
  runs: ModelRunsView
  traces: TracesView
  events: readonly LabEvent[]
  cards: readonly ModelCard[]
  truthOf(card: ModelCard): TruthView | null
}

/** Puts together what the log and the cards say of the models. */
export function buildModelViews({ runs: { runs }, traces, events, cards, truthOf }: Sources): ModelView[] {
  const byHash = new Map(cards.map((card) => [card.hash, card]))
  const cardOf = (run: ModelRun): ModelCard | null =>
    byHash.get(run.hash) ??
    cards.find(({ model, version, hash }) => hash === null && model === run.model && version === run.version) ??
    null
  const models = new Map<string, Map<string, VersionView>>()
  const versionFor = (name: string, version: string, hash: string | null, card: ModelCard | null): VersionView => {
    const versions = models.get(name) ?? new Map<string, VersionView>()
    models.set(name, versions)
    const key = hash ?? version
    let known = versions.get(key)
    if (!known)
      versions.set(
        key,
        (known = { key, label: version || (hash ?? '').slice(0, 7), card, runs: [], shadows: new Set() }),
      )
    return known
  }
  for (const card of cards) versionFor(card.model, card.version, card.hash, card)
  for (const run of runs) {
    const card = cardOf(run)
    versionFor(
      card?.model ?? run.model,
      card?.version ?? run.version,
      card && card.hash === null ? null : run.hash,
      card,
    ).runs.push(run)
  }
  return [...models].map(([name, versions]) =>
    modelOf(name, [...versions.values()].sort(byLabel), { traces, events, truthOf }),
  )
}

const byLabel = (a: VersionView, b: VersionView): number => a.label.localeCompare(b.label, 'en', { numeric: true })

function modelOf(
  name: string,
  versions: VersionView[],
  { traces, events, truthOf }: Pick<Sources, 'traces' | 'events' | 'truthOf'>,
): ModelView {
  const keys = new Map(versions.flatMap(({ key, runs }) => runs.map((run) => [run, key] as const)))
  const all = [...keys.keys()].sort((a, b) => a.seq - b.seq)
  const shadows = findShadowRuns(all, (run) => keys.get(run)!, traces, events)
  for (const version of versions) version.shadows = new Set(version.runs.filter((run) => shadows.has(run)))
  // The versions of a model answer the same requests, so one card with the truth is enough for all.
  const card = versions.findLast((version) => version.card?.truth)?.card
  const truth = card ? truthOf(card) : null
  const predictions = truth
    ? joined(truth, all, traces, (run) => ({ version: keys.get(run)!, isShadow: shadows.has(run) }))
    : all.flatMap((run) => alone(run, keys.get(run)!, shadows.has(run)))
  return { name, versions, predictions, hasTruth: truth !== null }
}

const FIRST: Place = { tensor: 0, column: 0 }

/** Without a card that says more, the first output of a run is its prediction. */
function alone(run: ModelRun, version: string, isShadow: boolean): Prediction[] {
  const value = outputAt(run, FIRST, 0)
  return value === null ? [] : [{ t: run.t, seq: run.seq, version, isShadow, value, actual: null }]
}

/**
 * Each prediction that was sent, with the version that made it and those that ran beside it, and the truth with the
 * same id.
 */
function joined(
  { predictions, actual }: TruthView,
  runs: readonly ModelRun[],
  traces: TracesView,
  about: (run: ModelRun) => { version: string; isShadow: boolean },
): Prediction[] {
  const below = new Map<number, ModelRun[]>()
  for (const run of runs) {
    for (const { id } of listSpanAncestry(findWorkedOnSpan(run.aside?.work, traces), traces)) {
      const known = below.get(id)
      if (known) known.push(run)
      else below.set(id, [run])
    }
  }
  return predictions.flatMap((sent) => {
    const truth = actual.get(sent.id) ?? null
    const span = findWorkedOnSpan(sent.work, traces)
    const own = (span === null ? undefined : below.get(span.id)) ?? latestBefore(runs, sent)
    const used = own.filter((run) => !about(run).isShadow)
    const by = used.find((run) => locateOutputValue(run, sent.value, sent.row)) ?? used.at(-1)
    if (!by) return []
    const place = locateOutputValue(by, sent.value, sent.row) ?? FIRST
    const besides = own
      .filter((run) => about(run).isShadow)
      .flatMap((run): Prediction[] => {
        const value = outputAt(run, place, sent.row)
        return value === null ? [] : [{ t: sent.t, seq: run.seq, ...about(run), value, actual: truth }]
      })
    return [{ t: sent.t, seq: sent.seq, ...about(by), value: sent.value, actual: truth }, ...besides]
  })
}

/** How many runs of other processes may lie between a run and its message. */
const NEAR = 50

/** A consumer works on messages, which its runs do not name: the last run before its message is the one. */
function latestBefore(runs: readonly ModelRun[], { seq, from }: ObservedValue): ModelRun[] {
  const last = firstFrom(runs.length, (i) => runs[i]!.seq, seq) - 1
  for (let i = last; i >= Math.max(0, last - NEAR); i--) if (runs[i]!.process === from) return [runs[i]!]
  return last < 0 ? [] : [runs[last]!]
}

/**
 * The values of a card's input or output in a run. A tensor has the name of the field; columns without a tensor of
 * their own take the fields in order.
 */
export function extractFieldValues(
  field: ModelField,
  fields: readonly ModelField[],
  tensors: readonly TensorSample[],
): (number | string)[] {
  const named = tensors.find(({ name }) => name === field.name)
  if (named) return known(named.values)
  const others = fields.filter(({ name }) => !tensors.some((tensor) => tensor.name === name))
  let place = others.indexOf(field)
  for (const { name, shape, values } of tensors) {
    if (fields.some((one) => one.name === name)) continue
    const columns = shape.slice(1).reduce((all, size) => all * size, 1)
    if (place < columns) return known(values.filter((_value, i) => i % columns === place))
    place -= columns
  }
  return []
}

const known = (values: TensorSample['values']): (number | string)[] => values.filter((value) => value !== null)
