import type { ElementType, ValueInfo } from '../../../contract/inference.ts'
import type { ServerIo } from '../../server.ts'
import { getModelSession, type LoadedModel } from '../batches.ts'
import type { Version } from './state.ts'
import { Refused } from './status.ts'

const DTYPES: Record<ElementType, string> = {
  float32: 'DT_FLOAT',
  float64: 'DT_DOUBLE',
  float16: 'DT_HALF',
  int8: 'DT_INT8',
  int16: 'DT_INT16',
  int32: 'DT_INT32',
  int64: 'DT_INT64',
  uint8: 'DT_UINT8',
  uint16: 'DT_UINT16',
  uint32: 'DT_UINT32',
  uint64: 'DT_UINT64',
  bool: 'DT_BOOL',
  string: 'DT_STRING',
}

/** As protobuf writes a message as JSON. */
const text = (message: unknown): string => `${JSON.stringify(message, null, 1)}\n`

/** The versions of a model and their states, newest first; or one of them. */
export function statusBody(versions: readonly Version[], model: string, number: number | undefined): string {
  const found = versions
    .filter((one) => one.model === model && (number === undefined || one.number === number))
    .sort((a, b) => b.number - a.number)
  if (found.length === 0)
    throw new Refused(
      'NOT_FOUND',
      number === undefined
        ? `Could not find any versions of model ${model}`
        : `Could not find version ${number} of model ${model}`,
    )
  return text({
    model_version_status: found.map((one) => {
      const [, code = 'OK', message = ''] = one.state === 'END' ? (/^(\w+): (.*)$/s.exec(one.error) ?? []) : []
      return { version: String(one.number), state: one.state, status: { error_code: code, error_message: message } }
    }),
  })
}

/** What a model takes and returns: the signature of an ONNX model has its own names. */
export function metadataBody(io: ServerIo, model: LoadedModel): string {
  const { inputs, outputs } = getModelSession(io, model)
  const signature = {
    inputs: tensorsOf(inputs),
    outputs: tensorsOf(outputs),
    method_name: 'tensorflow/serving/predict',
    defaults: {},
  }
  return `{\n"model_spec":${text({ name: model.name, signature_name: '', version: model.version })},\n"metadata": {"signature_def": ${text({ signature_def: { serving_default: signature } })}}\n}\n`
}

const tensorsOf = (infos: readonly ValueInfo[]) =>
  Object.fromEntries(
    infos.map(({ name, element, shape }) => [
      name,
      {
        dtype: DTYPES[element ?? 'float32'],
        tensor_shape: {
          dim: shape.map((size) => ({ size: String(typeof size === 'number' ? size : -1), name: '' })),
          unknown_rank: false,
        },
        name: `${name}:0`,
      },
    ]),
  )
