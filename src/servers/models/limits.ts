import { INFERENCE_TIME, type InferenceTime } from '../../contract/inference.ts'
import type { ProcessSpec } from '../../contract/process.ts'
import type { ServedRequest, ServedResponse } from '../http/serve.ts'

/** The largest request, in bytes: the limit of Triton. */
export const MAX_BODY_BYTES = 64 * 1024 * 1024

/** The response to a request of which not all was kept. */
export const refuseLarge = ({ size }: ServedRequest): ServedResponse | null =>
  size <= MAX_BODY_BYTES
    ? null
    : {
        status: 413,
        type: 'application/json',
        body: JSON.stringify({
          error: `request size of ${size} bytes exceeds the maximum allowed input size of ${MAX_BODY_BYTES} bytes`,
        }),
      }

export const getInferenceTime = ({ inference }: Pick<ProcessSpec, 'inference'>): InferenceTime =>
  inference ?? INFERENCE_TIME
