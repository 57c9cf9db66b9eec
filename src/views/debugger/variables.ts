import * as z from 'zod/mini'
import type { Recording, Value } from '../../contract/recording.ts'

const valueSchema: z.ZodMiniType<Value> = z.object({
  text: z.string(),
  items: z.optional(z.array(z.tuple([z.string(), z.lazy(() => valueSchema)]))),
  more: z.optional(z.number()),
})

/** Reads a value of a recording. The program that it comes from can have written anything. */
export function readValue(json: string): Value {
  try {
    return valueSchema.parse(JSON.parse(json))
  } catch {
    return { text: '<unreadable>' }
  }
}

interface Variable {
  name: string
  isGlobal: boolean
  value: Value
  /** It differs from the previous step of its call. */
  isChanged: boolean
}

const variableOf = (key: string, json: string, isChanged: boolean): Variable => ({
  name: key.replace(/^\./, ''),
  isGlobal: key.startsWith('.'),
  value: readValue(json),
  isChanged,
})

/** The variables as they were when a step began, the locals first. */
export function variablesAt({ steps }: Recording, at: number): Variable[] {
  const { call } = steps[at]!
  const latest = new Map<string, [json: string, step: number]>()
  let first: number | undefined
  for (let step = 0; step <= at; step++) {
    if (steps[step]!.call !== call) continue
    first ??= step
    for (const [key, json] of steps[step]!.changes)
      if (json === null) latest.delete(key)
      else latest.set(key, [json, step])
  }
  return [...latest]
    .map(([key, [json, step]]) => variableOf(key, json, step === at && at !== first))
    .sort((a, b) => Number(a.isGlobal) - Number(b.isGlobal))
}

/**
 * What a step has done, in a line: the variables that differ after it, or what it returned or raised. While a line
 * waits, other requests may change a global, so that counts only if the line names it.
 */
export const describeStepEffect = (recording: Recording, at: number): string =>
  listStepEffects(recording, at).join(', ')

/** The parts of `describeStepEffect`. */
export function listStepEffects({ steps, calls, sources }: Recording, at: number): string[] {
  const { call, kind, result, line } = steps[at]!
  if (result !== undefined) return [`${kind === 'raise' ? 'raises' : 'returns'} ${readValue(result).text}`]
  let next = at + 1
  while (next < steps.length && steps[next]!.call !== call) next++
  const changes = steps[next]?.changes ?? []
  const code = changes.length === 0 ? '' : (sources[calls[call]!.source]!.text.split('\n', line)[line - 1] ?? '')
  return changes
    .flatMap(([key, json]) => (json === null ? [] : variableOf(key, json, true)))
    .filter(({ name, isGlobal }) => !isGlobal || code.includes(name))
    .map(({ name, value }) => `${name} = ${value.text}`)
}
