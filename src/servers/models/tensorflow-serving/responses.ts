import type { Tensor } from '../../../contract/inference.ts'
import { formatPrintfG } from '../numbers.ts'
import { PrettyJson } from '../pretty-json.ts'
import { fromHalf, countRows } from '../tensors.ts'
import { encodeBase64Text } from './json-tensor.ts'
import type { PredictRequest } from './predict-request.ts'
import { invalid } from './status.ts'

/**
 * The bodies of responses, to the space. Source:
 * https://github.com/tensorflow/serving/blob/master/tensorflow_serving/util/json_tensor.cc
 */
export function errorBody(message: string): string {
  const writer = new PrettyJson()
  return writer.open(false).string('error').string(message).close().text
}

export const predictBody = (format: PredictRequest['format'], outputs: Readonly<Record<string, Tensor>>): string =>
  format === 'row' ? predictions(Object.entries(outputs)) : columns(Object.entries(outputs))

function predictions(outputs: [string, Tensor][]): string {
  const rows = new Set(
    outputs.map(([name, tensor]) => {
      if (tensor.shape.length === 0) throw invalid(`Tensor name: ${name} has no shape information `)
      return countRows(tensor)
    }),
  )
  const [expecting = 0, other] = rows
  if (other !== undefined)
    throw invalid(
      `Tensor name: ${outputs.find(([, tensor]) => countRows(tensor) === other)![0]} has inconsistent batch size: ${other} expecting: ${expecting}`,
    )
  const writer = new PrettyJson()
  writer.open(false).string('predictions').open(true)
  const values = outputs.map(([name, tensor]) => ({ name, write: writerOf(writer, name, tensor) }))
  for (let row = 0; row < expecting; row++) {
    if (values.length > 1) writer.open(false)
    writer.oneLine = true
    for (const { name, write } of values) {
      if (values.length > 1) writer.string(name)
      write(1)
    }
    writer.oneLine = false
    if (values.length > 1) writer.close()
  }
  return writer.close().close().text
}

function columns(outputs: [string, Tensor][]): string {
  const writer = new PrettyJson()
  writer.open(false).string('outputs')
  if (outputs.length > 1) writer.open(false)
  for (const [name, tensor] of outputs) {
    if (outputs.length > 1) writer.string(name)
    writerOf(writer, name, tensor)(0)
  }
  if (outputs.length > 1) writer.close()
  return writer.close().text
}

/** Writes the next values of a tensor, from one of its dimensions on. */
function writerOf(writer: PrettyJson, name: string, tensor: Tensor): (dimension: number) => void {
  const write = scalarWriter(writer, name, tensor)
  let next = 0
  const from = (dimension: number): void => {
    if (dimension >= tensor.shape.length) return write(next++)
    writer.open(true)
    for (let i = 0; i < tensor.shape[dimension]!; i++) from(dimension + 1)
    writer.close()
  }
  return from
}

function scalarWriter(writer: PrettyJson, name: string, { type, data }: Tensor): (index: number) => void {
  switch (type) {
    case 'string':
      // Texts are bytes by the name of their tensor.
      return (i) =>
        void (name.endsWith('_bytes')
          ? writer.open(false).string('b64').string(encodeBase64Text(data[i]!)).close()
          : writer.string(data[i]!))
    case 'float32':
      return (i) => void writer.raw(decimal(data[i]!, 9, Math.fround))
    case 'float64':
      return (i) => void writer.raw(decimal(data[i]!, 17, (value) => value))
    case 'float16':
      return (i) => void writer.raw(decimal(fromHalf(data[i]!), 9, Math.fround))
    case 'bool':
      return (i) => void writer.raw(String(data[i] === 1))
    default:
      return (i) => void writer.raw(String(data[i]))
  }
}

/** Six digits if they are enough to read the same number again, otherwise all. A whole number ends with .0. */
function decimal(value: number, digits: number, round: (value: number) => number): string {
  if (!Number.isFinite(value)) return String(value)
  const short = formatPrintfG(value, 6)
  const text = round(Number(short)) === value ? short : formatPrintfG(value, digits)
  return /[.e]/.test(text) ? text : `${text}.0`
}

export function resultsBody(results: readonly number[]): string {
  const writer = new PrettyJson()
  writer.open(false).string('results')
  writer.oneLine = true
  writer.open(true)
  for (const value of results) writer.raw(decimal(value, 9, Math.fround))
  return writer.close().close().text
}

export function classesBody(rows: readonly (readonly (readonly [string, number])[])[]): string {
  const writer = new PrettyJson()
  writer.open(false).string('results').open(true)
  for (const row of rows) {
    writer.oneLine = true
    writer.open(true)
    for (const [label, score] of row)
      writer
        .open(true)
        .string(label)
        .raw(decimal(score, 9, Math.fround))
        .close()
    writer.close()
    writer.oneLine = false
  }
  return writer.close().close().text
}
