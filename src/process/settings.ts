import type { ProcessInput } from '../contract/process.ts'

const KINDS = ['limit', 'switches', 'call_errors', 'observe', 'breakpoints'] as const

/** An input that concerns every program of a container, and every child of a fork. */
export type Setting = Extract<ProcessInput, { kind: (typeof KINDS)[number] }>

export const isSetting = (input: ProcessInput): input is Setting => KINDS.some((kind) => kind === input.kind)
