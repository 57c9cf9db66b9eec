import { INFERENCE_TIME, type InferenceTime } from '../../contract/inference.ts'
import { readDuration } from '../yaml/duration-field.ts'
import { asMap, createField, reportField, type Field } from '../yaml/fields.ts'
import type { MapTree } from '../yaml/tree.ts'

const KEY = 'x-inference'
const EXAMPLE = `{call: ${INFERENCE_TIME.call}ms, row: ${INFERENCE_TIME.row}ms}`

/** Reads `x-inference` of a service: how long models take there (SPEC I1). Docker leaves this key alone. */
export function readInferenceTime(service: Field, map: MapTree): { inference?: InferenceTime } {
  const entry = map.entries.get(KEY)
  if (!entry) return {}
  const field = createField(service.key, KEY, entry, service.problems)
  const times = { ...INFERENCE_TIME }
  for (const [name, value] of asMap(field, EXAMPLE)?.entries ?? []) {
    const one = createField(field.key, name, value, field.problems)
    if (name === 'call' || name === 'row' || name === 'load') times[name] = readDuration(one, times[name])
    else
      reportField(
        one,
        `\`${name}\` is not a model timing`,
        `Write \`call\` for each call, \`row\` for each row, and \`load\` for loading a model: ${KEY}: ${EXAMPLE}`,
      )
  }
  return { inference: times }
}
