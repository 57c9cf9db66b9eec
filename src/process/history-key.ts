import type { Clock, ProcessInput, ProcessSpec, StepResult } from '../contract/process.ts'
import type { Ns } from '../lib/time.ts'

const decoder = new TextDecoder('latin1')

/** Serialises plain data, bytes included. Equal texts mean equal data. */
const textOf = (value: unknown): string =>
  JSON.stringify(value, (_key, inner: unknown) =>
    inner instanceof Uint8Array ? { bytes: decoder.decode(inner) } : inner,
  )

/**
 * A key for everything from which a process is created, except its entropy. The name of a package identifies its
 * content.
 */
export const specKey = ({ packages = {}, entropy: _entropy, ...spec }: ProcessSpec): string =>
  textOf([spec, Object.keys(packages)])

/** A key for the inputs of one step. */
export const historyKey = (now: Ns, inputs: ProcessInput[], clock?: Clock): string =>
  [now, clock?.wall ?? '', ...inputs.map(inputKey)].join(' ')

/** Most inputs are data. JSON would take longer for them, and six characters for many a byte of a binary protocol. */
const inputKey = (input: ProcessInput): string =>
  input.kind === 'data' ? `${input.fd}:${input.bytes.length}:${decoder.decode(input.bytes)}` : textOf(input)

/** The approximate size of a cached step in bytes. */
export function estimateStepBytes(key: string, { outputs }: StepResult): number {
  const sizes = outputs.map((output) =>
    'bytes' in output ? (output.bytes?.length ?? 0) : 'text' in output ? output.text.length : 0,
  )
  return 500 + 3 * key.length + sizes.reduce((sum, size) => sum + size, 0)
}
