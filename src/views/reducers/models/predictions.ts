import type { LabEvent, WorkedOn } from '../../../contract/events.ts'
import type { TensorSample } from '../../../contract/model-events.ts'
import { findWorkedOnExchange } from '../parent-request.ts'
import type { Span, TracesView } from '../traces/model.ts'
import type { ModelRun } from './runs.ts'

/** Where a value stands in the outputs of a run: the tensor, and the column in it. */
export interface Place {
  tensor: number
  column: number
}

export const countTensorColumns = ({ shape }: TensorSample): number =>
  shape.slice(1).reduce((all, size) => all * size, 1)

/** What a run predicted for one row. */
export function outputAt(
  { outputs }: Pick<ModelRun, 'outputs'>,
  { tensor, column }: Place,
  row: number,
): number | string | null {
  const output = outputs[tensor]
  return output?.values[row * countTensorColumns(output) + column] ?? null
}

/** Where a run has the value that was sent, which may have been rounded; null if it has not. */
export function locateOutputValue(run: Pick<ModelRun, 'outputs'>, sent: number | string, row = 0): Place | null {
  for (const [tensor, output] of run.outputs.entries()) {
    const columns = countTensorColumns(output)
    for (let column = 0; column < columns && row * columns + column < output.values.length; column++) {
      if (isSame(output.values[row * columns + column]!, sent)) return { tensor, column }
    }
  }
  return null
}

function isSame(value: number | string | null, sent: number | string): boolean {
  if (typeof value !== 'number' || typeof sent !== 'number') return value !== null && String(value) === String(sent)
  const digits = /\.(\d+)$/.exec(String(sent))?.[1]?.length ?? 0
  // Half a unit of the last digit, with room for the errors of 32-bit numbers.
  return Math.abs(value - sent) <= 0.5001 * 10 ** -digits + Math.abs(value) * 1e-6
}

/** A connection may carry thousands of requests, and the one at a moment stays the same. */
const carriers = new WeakMap<WorkedOn, number | null>()

/** The request on which a process was working; null if the log does not say. */
export function findWorkedOnSpan(
  work: WorkedOn | undefined,
  { carried, spans }: Pick<TracesView, 'carried' | 'spans'>,
): Span | null {
  if (work === undefined) return null
  if (!carriers.has(work)) carriers.set(work, findWorkedOnExchange(carried, work))
  return spans[carriers.get(work) ?? -1] ?? null
}

/** A request and those that caused it, from the inside out. */
export function listSpanAncestry(span: Span | null, { spans }: Pick<TracesView, 'spans'>): Span[] {
  const way: Span[] = []
  for (let at = span; at !== null; at = at.parent === null ? null : (spans[at.parent] ?? null)) way.push(at)
  return way
}

/**
 * Tells which runs were shadows: another version ran for the same request, and only its prediction is in the response.
 * Where the log does not decide (both predicted the same, or the response has neither), a version is what it was the
 * last time.
 */
export function findShadowRuns(
  runs: readonly ModelRun[],
  keyOf: (run: ModelRun) => string,
  traces: TracesView,
  events: readonly LabEvent[],
): Set<ModelRun> {
  const shadows = new Set<ModelRun>()
  const roles = new Map<string, boolean>()
  for (const group of byRequest(runs, traces)) {
    if (new Set(group.map(({ run }) => keyOf(run))).size > 1) {
      const seen = answeredIn(group, events)
      if (seen) for (const { run } of group) roles.set(keyOf(run), !seen.has(run))
    } else roles.delete(keyOf(group[0]!.run))
    for (const { run } of group) if (roles.get(keyOf(run)) === true) shadows.add(run)
  }
  return shadows
}

interface Asked {
  run: ModelRun
  way: Span[]
}

/** The runs of a model for one request from outside, each with its way there. */
function byRequest(runs: readonly ModelRun[], traces: TracesView): Asked[][] {
  const groups = new Map<unknown, Asked[]>()
  for (const run of runs) {
    const way = listSpanAncestry(findWorkedOnSpan(run.aside?.work, traces), traces)
    const key = way.at(-1) ?? run
    const group = groups.get(key)
    if (group) group.push({ run, way })
    else groups.set(key, [{ run, way }])
  }
  return [...groups.values()]
}

/** The runs whose prediction is in the innermost response that has those of some and not of others. */
function answeredIn(group: readonly Asked[], events: readonly LabEvent[]): Set<ModelRun> | null {
  const common = group[0]!.way.filter((span) => group.every(({ way }) => way.includes(span)))
  for (const { endSeq } of common) {
    const response = endSeq === null ? undefined : events[endSeq]
    if (response?.kind !== 'http.response') continue
    const sent = valuesIn(response.body)
    const seen = group.filter(({ run }) => sent.some((value) => locateOutputValue(run, value) !== null))
    if (seen.length > 0 && seen.length < group.length) return new Set(seen.map(({ run }) => run))
  }
  return null
}

const read = new WeakMap<object, (number | string)[]>()

/** The numbers and texts of a body. */
function valuesIn(body: { text: string }): (number | string)[] {
  let values = read.get(body)
  if (!values)
    read.set(
      body,
      (values = (body.text.match(/"[^"\\]*"|-?\d+(\.\d+)?(e[-+]?\d+)?/gi) ?? []).map((word) =>
        word.startsWith('"') ? word.slice(1, -1) : Number(word),
      )),
    )
  return values
}
