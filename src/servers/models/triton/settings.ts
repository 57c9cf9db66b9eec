import type { ProcessSpec } from '../../../contract/process.ts'
import { SECOND, type Ns } from '../../../lib/time.ts'
import { ServerExit } from '../../server.ts'

/** The flags of tritonserver that a lab reads. */
export interface Settings {
  repositories: string[]
  port: number
  metricsPort: number | null
  mode: 'none' | 'poll' | 'explicit'
  /** 0: only at the start. */
  pollEvery: Ns
  /** The models that are loaded at the start in the mode `explicit`; `*` are all. */
  first: string[]
  strictReadiness: boolean
  exitOnError: boolean
  /** Where a model's settings do not say it. */
  largestBatch: number
}

export const startupError = (reason: string): ServerExit => new ServerExit(`error: creating server: ${reason}`)

export function parseTritonSettings({ argv }: Pick<ProcessSpec, 'argv'>): Settings {
  const flags = new Map<string, string[]>()
  for (let i = 0; i < argv.length; i++) {
    const [, name, value] = /^--([\w-]+)(?:=(.*))?$/s.exec(argv[i]!) ?? []
    if (name === undefined) continue
    flags.set(name, [...(flags.get(name) ?? []), value ?? (/^--/.test(argv[i + 1] ?? '--') ? 'true' : argv[++i]!)])
  }
  const last = (name: string, normal: string): string => flags.get(name)?.at(-1) ?? normal
  const isOn = (name: string, normal: boolean): boolean => /^(true|1)$/i.test(last(name, String(normal)))
  const number = (name: string, normal: number): number => {
    const text = last(name, String(normal))
    if (!/^\d+$/.test(text)) throw new ServerExit(`Invalid option value. Got ${text}`)
    return Number(text)
  }
  const mode = last('model-control-mode', 'none')
  if (mode !== 'none' && mode !== 'poll' && mode !== 'explicit')
    throw new ServerExit(
      `invalid argument for --model-control-mode. Expected: 'none', 'poll' or 'explicit', got: ${mode}`,
    )
  const batch = (flags.get('backend-config') ?? [])
    .map((one) => /^(?:onnxruntime,)?default-max-batch-size=(\d+)$/.exec(one)?.[1])
    .find((one) => one !== undefined)
  return {
    repositories: [...(flags.get('model-repository') ?? []), ...(flags.get('model-store') ?? [])],
    port: number('http-port', 8000),
    metricsPort: isOn('allow-metrics', true) ? number('metrics-port', 8002) : null,
    mode,
    pollEvery: number('repository-poll-secs', 15) * SECOND,
    first: flags.get('load-model') ?? [],
    strictReadiness: isOn('strict-readiness', true),
    exitOnError: isOn('exit-on-error', true),
    largestBatch: Number(batch ?? 4),
  }
}
