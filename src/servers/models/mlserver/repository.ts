import { ModelError } from '../../../contract/inference.ts'
import { isRecord } from '../../../lib/is-record.ts'
import { msToNs } from '../../../lib/time.ts'
import { isoSecond } from '../../../lib/calendar.ts'
import type { ServerIo } from '../../server.ts'
import { openModel, type Policy } from '../batches.ts'
import { Folders, joinPath } from '../files.ts'
import { readJson, type JsonObject } from './settings.ts'
import type { Model, State } from './state.ts'

export const log = (io: ServerIo, place: string, level: string, text: string): void =>
  io.log(
    `${isoSecond(io.wall).replace('T', ' ').replace('Z', '')},${String(io.wall % 1000).padStart(3, '0')} [${place}] ${level} - ${text}`,
  )

/** A model's settings, and the folder of their file. */
export interface ModelListing {
  name: string
  version: string | null
  settings: JsonObject
  folder: string
}

/** The models that the folder describes, in files called model-settings.json. */
export function listModels(io: ServerIo, { settings: { folder, only } }: State): ModelListing[] {
  const listed = new Folders(io)
    .below(folder)
    .filter((path) => /\/model-settings\.json$/.test(path))
    .flatMap((path) => {
      const settings = readJson(new TextDecoder().decode(io.bytesAt(path)!))
      if (!settings) {
        log(io, 'mlserver', 'ERROR', `Failed load model settings at ${path}.`)
        io.problem('model', `${path} is not valid JSON, so MLServer leaves this model out.`)
        return []
      }
      const parameters = isRecord(settings['parameters']) ? settings['parameters'] : {}
      const version = parameters['version']
      return [
        {
          name: String(settings['name'] ?? ''),
          version: version === undefined || version === null ? null : String(version),
          settings,
          folder: path.replace(/\/[^/]*$/, ''),
        },
      ]
    })
  return listed.length > 0 || !only
    ? listed
    : [{ name: only.name, version: null, settings: { parameters: { uri: only.uri } }, folder }]
}

/** Loads one version of a model. Throws a ModelError. */
export function load(io: ServerIo, state: State, listed: ModelListing): void {
  const { name, version, settings, folder } = listed
  const uri = isRecord(settings['parameters']) ? settings['parameters']['uri'] : undefined
  const place = joinPath(folder, typeof uri === 'string' ? uri.replace(/^file:\/\//, '') : '.')
  // A lab runs ONNX, whichever runtime the settings name.
  const opened =
    (place.endsWith('.onnx') ? openModel(io, place) : null) ??
    openModel(io, joinPath(place, 'model.onnx')) ??
    openModel(io, joinPath(folder, 'model.onnx'))
  if (!opened) throw new ModelError('NO_SUCHFILE', `Invalid URI specified for model ${name} (${place})`)
  const model: Model = {
    name,
    version,
    settings,
    loaded: {
      name,
      version: version ?? '',
      file: opened.file,
      cost: state.cost,
      policy: policyOf(settings, state.settings.workers),
    },
  }
  state.models = [...state.models.filter((one) => one.name !== name || one.version !== version), model]
  log(io, `mlserver][${name}${version === null ? '' : `:${version}`}`, 'INFO', `Loaded model '${name}' successfully.`)
}

/** Adaptive batching: up to so many requests, and for so many seconds. */
function policyOf(settings: JsonObject, workers: number): Policy {
  const [most, seconds] = [Number(settings['max_batch_size'] ?? 0), Number(settings['max_batch_time'] ?? 0)]
  const isOn = most > 1 && seconds > 0
  return {
    instances: workers,
    most: isOn ? most : 1,
    unit: 'requests',
    preferred: [],
    delay: isOn ? msToNs(seconds * 1000) : 0,
  }
}

/** The newest version answers. One without a version counts as the newest. */
export function modelNamed({ models }: Pick<State, 'models'>, name: string, version: string | null): Model | undefined {
  const known = models.filter((one) => one.name === name)
  if (version !== null) return known.find((one) => one.version === version)
  return known.reduce<Model | undefined>((best, one) => (best && !isNewer(one, best) ? best : one), undefined)
}

function isNewer({ version: a }: Model, { version: b }: Model): boolean {
  if (a === null || b === null) return a === null
  return /^\d+$/.test(a) && /^\d+$/.test(b) ? Number(a) > Number(b) : a > b
}
