import type { ElementType } from '../../contract/inference.ts'

/**
 * The types of the Open Inference Protocol. Source:
 * https://github.com/kserve/open-inference-protocol/blob/main/specification/protocol/inference_rest.md
 */
const DATATYPES: Record<ElementType, string> = {
  bool: 'BOOL',
  uint8: 'UINT8',
  uint16: 'UINT16',
  uint32: 'UINT32',
  uint64: 'UINT64',
  int8: 'INT8',
  int16: 'INT16',
  int32: 'INT32',
  int64: 'INT64',
  float16: 'FP16',
  float32: 'FP32',
  float64: 'FP64',
  string: 'BYTES',
}

export const toDatatype = (element: ElementType | null): string => DATATYPES[element ?? 'float32']
export const toElementType = (datatype: string): ElementType | undefined =>
  (Object.keys(DATATYPES) as ElementType[]).find((element) => DATATYPES[element] === datatype)
export const DATATYPE_NAMES: readonly string[] = Object.values(DATATYPES)

/** A number with .0 where C++ and Python write one. */
export const floatText = (value: number): string =>
  Number.isInteger(value) && Math.abs(value) < 1e16 ? `${value}.0` : String(value)
