import type { ProcessSpec } from '../../../contract/process.ts'
import { isRecord } from '../../../lib/is-record.ts'
import { parseJson } from '../../../lib/parse-json.ts'
import { joinPath } from '../files.ts'

export type JsonObject = Record<string, unknown>

/**
 * The settings of MLServer that a lab reads. `only`: the model that variables describe, for a folder without any.
 * Source: https://github.com/SeldonIO/MLServer/blob/master/mlserver/settings.py
 */
export interface Settings {
  folder: string
  port: number
  metricsPort: number
  metricsPath: string | null
  workers: number
  loadsFirst: boolean
  name: string
  only: { name: string; uri: string } | null
}

/** Reads a file as JSON; null if it is none. */
export function readJson(text: string): JsonObject | null {
  const read = parseJson(text)
  return isRecord(read) ? read : null
}

/** `mlserver start FOLDER`: variables of the environment, below those of `settings.json` in the folder. */
export function readMlserverSettings(
  { argv, env }: Pick<ProcessSpec, 'argv' | 'env'>,
  texts: Readonly<Record<string, string>>,
): Settings {
  const start = argv.indexOf('start')
  const folder = joinPath(
    '/opt/mlserver',
    (start >= 0 ? argv[start + 1] : undefined) ?? env['MLSERVER_MODELS_DIR'] ?? '/mnt/models',
  )
  const given = Object.fromEntries(
    Object.entries(env).flatMap(([name, value]) =>
      /^MLSERVER_/i.test(name) ? [[name.slice('MLSERVER_'.length).toLowerCase(), value]] : [],
    ),
  )
  const all: JsonObject = { ...given, ...readJson(texts[`${folder}/settings.json`] ?? '') }
  const number = (name: string, normal: number): number =>
    /^\d+$/.test(String(all[name] ?? '')) ? Number(all[name]) : normal
  return {
    folder,
    port: number('http_port', 8080),
    metricsPort: number('metrics_port', 8082),
    workers: Math.max(1, number('parallel_workers', 1)),
    metricsPath: all['metrics_endpoint'] === null ? null : String(all['metrics_endpoint'] ?? '/metrics'),
    loadsFirst: String(all['load_models_at_startup'] ?? true).toLowerCase() !== 'false',
    name: String(all['server_name'] ?? 'mlserver'),
    only:
      env['MLSERVER_MODEL_IMPLEMENTATION'] === undefined
        ? null
        : { name: env['MLSERVER_MODEL_NAME'] ?? '', uri: env['MLSERVER_MODEL_URI'] ?? '.' },
  }
}
