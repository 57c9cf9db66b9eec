import { ModelError } from '../../../contract/inference.ts'
import { msToNs } from '../../../lib/time.ts'
import { isoSecond } from '../../../lib/calendar.ts'
import type { ServerIo } from '../../server.ts'
import { openModel, type Policy } from '../batches.ts'
import { Folders } from '../files.ts'
import { TextProtoError } from '../text-proto.ts'
import { autoCompleteConfig, defaultModelConfig, readConfig, type ModelConfig } from './model-config.ts'
import { startupError } from './settings.ts'
import { newStats, type Model, type State, type Version } from './state.ts'
import { internal, invalid, Refused } from './status.ts'

export function log(io: ServerIo, level: 'I' | 'E', place: string, text: string): void {
  const [, month, day, time] = /^\d+-(\d+)-(\d+)T(.*)Z$/.exec(isoSecond(io.wall))!
  io.log(
    `${level}${month}${day} ${time}.${String(io.wall % 1000).padStart(3, '0')}000 1 ${place}] ${JSON.stringify(text)}`,
  )
}

/** The folders of all models in the repositories, by name. */
function modelFolders(io: ServerIo, { settings, spec }: State): Map<string, string> {
  const folders = new Folders(io, spec.volumes)
  return new Map(
    settings.repositories.flatMap((repository) =>
      folders
        .in(repository)
        .flatMap((name): [string, string][] =>
          folders.in(`${repository}/${name}`).length > 0 ? [[name, `${repository.replace(/\/+$/, '')}/${name}`]] : [],
        ),
    ),
  )
}

/** What the server does as it starts. Throws a ServerExit. */
export function loadFirst(io: ServerIo, state: State): void {
  const { repositories, mode, first, exitOnError } = state.settings
  const folders = new Folders(io, state.spec.volumes)
  if (repositories.length === 0) throw startupError('Invalid argument - --model-repository must be specified')
  const missing = repositories.find((one) => !folders.has(one))
  if (missing !== undefined) {
    io.problem(
      'model',
      `There is no folder ${missing} in the container. Mount the models there: volumes: ["./models:${missing}"]`,
    )
    throw startupError(`Internal - failed to stat file ${missing}`)
  }
  const all = [...modelFolders(io, state).keys()]
  const wanted = mode !== 'explicit' || first.includes('*') ? all : first
  let isWhole = true
  for (const name of wanted) {
    try {
      load(io, state, name)
    } catch (error) {
      if (!(error instanceof Refused)) throw error
      isWhole = false
    }
  }
  for (const line of [
    '+-------+---------+--------+',
    '| Model | Version | Status |',
    '+-------+---------+--------+',
    ...listModelStates(state).map(
      ({ name, version, state, reason }) => `| ${name} | ${version} | ${state}${reason === '' ? '' : `: ${reason}`} |`,
    ),
  ])
    io.log(line)
  if (!isWhole && exitOnError) throw startupError('Internal - failed to load all models')
}

/** Loads the versions of a model that its settings ask for, in place of those before. Throws a Refused. */
export function load(io: ServerIo, state: State, name: string): void {
  const folder = modelFolders(io, state).get(name)
  if (folder === undefined) throw internal(`failed to load '${name}', failed to poll from model repository`)
  const config = configOf(io, name, folder)
  const folders = new Folders(io, state.spec.volumes)
  const found = folders
    .in(folder)
    .filter((version) => /^\d+$/.test(version) && folders.in(`${folder}/${version}`).length > 0)
    .map(Number)
    .sort((a, b) => b - a)
  const wanted =
    config.versions === 'all'
      ? found
      : 'latest' in config.versions
        ? found.slice(0, config.versions.latest)
        : config.versions.specific.filter((one) => found.includes(one))
  if (wanted.length === 0) {
    const reason = `at least one version must be available under the version policy of model '${name}'`
    log(io, 'E', 'model_repository_manager.cc:724', `failed to load model '${name}': ${reason}`)
    io.problem(
      'model',
      `Triton cannot load ${name}: ${reason}. The file of the first version is ${folder}/1/model.onnx.`,
    )
    throw invalid(`failed to load '${name}', no version is available`)
  }
  const before = state.models.get(name)
  const model: Model = { config, versions: new Map(), files: filesOf(io, folder) }
  for (const number of wanted.toSorted((a, b) => a - b)) {
    log(io, 'I', 'model_lifecycle.cc:472', `loading: ${name}:${number}`)
    model.versions.set(number, loadVersion(io, state, model, folder, number))
  }
  const broken = [...model.versions].filter(([, { loaded }]) => !loaded)
  // A model that was there before stays if its new files are of no use.
  if (broken.length === 0 || !before) state.models.set(name, model)
  if (broken.length > 0)
    throw invalid(
      `load failed for model '${name}': ${broken.map(([number, { reason }]) => `version ${number} is at UNAVAILABLE state: ${reason};\n`).join('')}`,
    )
  log(io, 'I', 'model_lifecycle.cc:839', `successfully loaded '${name}'`)
}

function configOf(io: ServerIo, name: string, folder: string): ModelConfig {
  const path = `${folder}/config.pbtxt`
  const bytes = io.bytesAt(path)
  try {
    return bytes ? readConfig(new TextDecoder().decode(bytes), name) : defaultModelConfig(name)
  } catch (error) {
    if (!(error instanceof TextProtoError || error instanceof Refused)) throw error
    const reason = error instanceof TextProtoError ? `failed to read text proto from ${path}` : error.message
    if (error instanceof TextProtoError)
      io.log(`[libprotobuf ERROR text_format.cc:337] Error parsing text-format inference.ModelConfig: ${error.message}`)
    log(io, 'E', 'model_repository_manager.cc:1460', `Poll failed for model directory '${name}': ${reason}`)
    io.problem('model', `${path}: ${error.message}`)
    throw internal(`failed to load '${name}', failed to poll from model repository`)
  }
}

function loadVersion(io: ServerIo, state: State, model: Model, folder: string, number: number): Version {
  const { name, file } = model.config
  // A lab runs ONNX, whichever backend the settings name.
  const path = `${folder}/${number}/${file.endsWith('.onnx') ? file : 'model.onnx'}`
  try {
    const opened = openModel(io, path)
    if (!opened) throw new ModelError('NO_SUCHFILE', `unable to find '${path}' for model instance '${name}'`)
    model.config = autoCompleteConfig(model.config, opened.session, state.settings.largestBatch)
    return {
      loaded: { name, version: String(number), file: opened.file, cost: state.cost, policy: policyOf(model.config) },
      reason: '',
      stats: newStats(),
    }
  } catch (error) {
    if (!(error instanceof ModelError || error instanceof Refused)) throw error
    const reason = `${error instanceof ModelError && error.code === 'NO_SUCHFILE' ? 'Unavailable' : 'Internal'}: ${error.message}`
    log(io, 'E', 'model_lifecycle.cc:642', `failed to load '${name}' version ${number}: ${reason}`)
    io.problem(
      'model',
      `Triton cannot load version ${number} of ${name}: ${error.message}${error instanceof ModelError && error.code === 'NO_SUCHFILE' ? '. A lab runs models in the ONNX format (docs/projects/MODELS.md).' : ''}`,
    )
    return { loaded: null, reason, stats: newStats() }
  }
}

const policyOf = ({ batch, largestBatch, instances }: ModelConfig): Policy => ({
  instances,
  most: batch ? Math.max(1, largestBatch) : 1,
  unit: 'rows',
  preferred: batch?.preferred ?? [],
  delay: msToNs((batch?.delay ?? 0) / 1000),
})

export function unload({ models }: State, name: string): void {
  for (const version of models.get(name)?.versions.values() ?? [])
    Object.assign(version, { loaded: null, reason: 'unloaded' })
}

/** The versions of all models and their states, as the index of the repository shows them. */
export function listModelStates({
  models,
}: Pick<State, 'models'>): { name: string; version: string; state: string; reason: string }[] {
  return [...models]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([name, { versions }]) =>
      [...versions].map(([number, { loaded, reason }]) => ({
        name,
        version: String(number),
        state: loaded ? 'READY' : 'UNAVAILABLE',
        reason,
      })),
    )
}

/** Tells one content of a folder from another. Files keep their bytes, so new bytes are a new file. */
function filesOf(io: ServerIo, folder: string): string {
  return new Folders(io)
    .below(folder)
    .map((path) => `${path} ${sumOf(io.bytesAt(path)!)}`)
    .join()
}

/** FNV-1a, with the length. */
function sumOf(bytes: Uint8Array): string {
  let sum = 0x811c9dc5
  for (const byte of bytes) sum = Math.imul(sum ^ byte, 0x01000193) >>> 0
  return `${bytes.length}-${sum}`
}

/** The mode `poll`: loads what is new or has changed, and unloads what has gone. */
export function poll(io: ServerIo, state: State): void {
  const folders = modelFolders(io, state)
  for (const [name, folder] of folders) {
    if (state.models.get(name)?.files === filesOf(io, folder)) continue
    try {
      load(io, state, name)
    } catch (error) {
      if (!(error instanceof Refused)) throw error
    }
  }
  for (const name of state.models.keys()) if (!folders.has(name)) unload(state, name)
}
