import type { Tensor, ValueInfo } from '../../../contract/inference.ts'
import type { Json, JsonObject } from '../json.ts'
import { isBytes, isObject, readTensor, formatJsonValue } from './json-tensor.ts'
import { concatRows } from '../tensors.ts'
import { invalid, Refused } from './status.ts'

/**
 * `row`: the request has `instances`, and its response `predictions`. `column`: it has `inputs`, and gets `outputs`.
 */
export interface PredictRequest {
  format: 'row' | 'column'
  inputs: Record<string, Tensor>
}

/**
 * Reads the body of `:predict`. Source:
 * https://github.com/tensorflow/serving/blob/master/tensorflow_serving/util/json_tensor.cc
 */
export function readPredictRequest(body: JsonObject, infos: readonly ValueInfo[]): PredictRequest {
  const [instances, inputs] = [body.get('instances'), body.get('inputs')]
  if (instances !== undefined) {
    if (inputs !== undefined)
      throw malformed(body, "Not formatted correctly expecting only one of 'inputs' or 'instances' keys to exist ")
    if (!Array.isArray(instances)) throw malformed(body, "Expecting 'instances' to be an list/array")
    if (instances.length === 0) throw malformed(body, "No values in 'instances' array")
    return { format: 'row', inputs: fromRows(instances, infos) }
  }
  if (inputs === undefined) throw invalid("Missing 'inputs' or 'instances' key")
  return { format: 'column', inputs: fromColumns(inputs, infos) }
}

export const malformed = (value: Json, why: string): Refused => invalid(`JSON Value: ${formatJsonValue(value)} ${why}`)

function fromColumns(inputs: Json, infos: readonly ValueInfo[]): Record<string, Tensor> {
  if (!isObject(inputs) || isBytes(inputs)) {
    if (infos.length > 1)
      throw invalid(
        'inputs is a plain value/list, but expecting an object as multiple input tensors required as per tensorinfo_map',
      )
    return { [infos[0]!.name]: readTensor(inputs, infos[0]!) }
  }
  return Object.fromEntries(
    infos.map((info) => {
      const value = inputs.get(info.name)
      if (value === undefined) throw invalid(`Missing named input: ${info.name} in 'inputs' object.`)
      return [info.name, readTensor(value, info)]
    }),
  )
}

function fromRows(instances: Json[], infos: readonly ValueInfo[]): Record<string, Tensor> {
  const isNamed = (value: Json | undefined): value is JsonObject => isObject(value) && !isBytes(value)
  if (!isObject(instances[0]) && infos.length > 1)
    throw invalid(
      'instances is a plain list, but expecting list of objects as multiple input tensors required as per tensorinfo_map',
    )
  const read = new Map<string, Tensor[]>()
  const add = (info: ValueInfo, value: Json): void => {
    const tensor = readTensor(value, info)
    const others = read.get(info.name)
    const first = others?.[0]
    if (first && first.data.length !== tensor.data.length)
      throw invalid(`Expecting tensor size: ${first.data.length} but got: ${tensor.data.length}`)
    if (first && first.shape.join() !== tensor.shape.join())
      throw invalid(`Expecting shape [${first.shape.join()}] but got: [${tensor.shape.join()}]`)
    if (others) others.push(tensor)
    else read.set(info.name, [tensor])
  }
  const names = infos.map(({ name }) => name).sort()
  const areNamed = isNamed(instances[0])
  instances.forEach((item, i) => {
    if (!areNamed) {
      if (isNamed(item)) throw invalid(`Expecting value/list but got object at item ${i} of input list`)
      within(`Failed to process element: ${i} of 'instances' list.`, () => add(infos[0]!, item))
      return
    }
    if (!isNamed(item)) throw invalid(`Expecting object but got list at item ${i} of input list`)
    for (const [name, value] of item) {
      within(`Failed to process element: ${i} key: ${name} of 'instances' list.`, () => {
        const info = infos.find((one) => one.name === name)
        if (!info) throw invalid(`JSON object: does not have named input: ${name}`)
        add(info, value)
      })
    }
    if ([...item.keys()].sort().join() !== names.join())
      throw invalid(
        `Failed to process element: ${i} of 'instances' list. JSON object: ${formatJsonValue(item)} keys must be equal to: ${names.join(',')}`,
      )
  })
  return Object.fromEntries(
    [...read].map(([name, tensors]) => [
      name,
      concatRows(tensors.map((tensor) => ({ ...tensor, shape: [1, ...tensor.shape] }))),
    ]),
  )
}

function within(place: string, act: () => void): void {
  try {
    act()
  } catch (error) {
    if (!(error instanceof Refused)) throw error
    throw invalid(`${place} Error: ${error.code}: ${error.message}`)
  }
}
