import { ModelError } from '../../../contract/inference.ts'
import { isoSecond } from '../../../lib/calendar.ts'
import { ServerExit, type ServerIo } from '../../server.ts'
import { openModel } from '../batches.ts'
import { Folders } from '../files.ts'
import { startupError, parseServingFlags, readModelConfigs, type ModelConfig } from './settings.ts'
import type { Poll, State, Version } from './state.ts'

/** What the server's `timer` is given for its work on versions. */
export type VersionDue = { poll: Poll } | { retry: string; number: number }

/** The file that a lab runs, in place of TensorFlow's own. */
const MODEL_FILE = 'model.onnx'

export const log = (io: ServerIo, level: 'I' | 'W' | 'E', place: string, text: string): void =>
  io.log(
    `${isoSecond(io.wall).replace('T', ' ').replace('Z', '')}.${String(io.wall % 1000).padStart(3, '0')}000: ${level} tensorflow_serving/${place}] ${text}`,
  )

const idOf = ({ model, number }: Version): string => `{name: ${model} version: ${number}}`

/** Warns once, and tells the learner what to do. */
function warn(io: ServerIo, state: State, level: 'W' | 'E', place: string, text: string, help: string): void {
  if (state.said.has(text)) return
  state.said.add(text)
  log(io, level, place, text)
  io.problem('model', `${text.replace(/\w$/, '$&.')} ${help}`)
}

/** Looks at the folders of all models: loads new versions, and unloads those that it no longer wants. */
export function pollFiles(io: ServerIo, state: State): void {
  const folders = new Folders(io, state.spec.volumes)
  for (const model of state.models) {
    const wanted = wantedOf(io, state, model, folders)
    if (wanted === null) continue
    for (const [number, folder] of wanted) {
      const known = state.versions.find((one) => one.model === model.name && one.number === number)
      if (known && known.state !== 'END') continue
      // One that was unloaded comes back; one that could not be loaded does not.
      if (known && known.error !== '') continue
      const version: Version = known ?? {
        model: model.name,
        number,
        path: '',
        state: 'LOADING',
        error: '',
        tries: 0,
        loaded: null,
      }
      Object.assign(version, { path: `${model.basePath}/${folder}`, state: 'LOADING', tries: 0 })
      if (!known) state.versions.push(version)
      load(io, state, version)
    }
    unload(io, state, ({ model: name, number }) => name === model.name && !wanted.has(number))
  }
  unload(io, state, ({ model }) => !state.models.some(({ name }) => name === model))
  listenIfReady(io, state)
}

/** The versions that a model's policy asks for, with their folders; null if its base path is missing. */
function wantedOf(
  io: ServerIo,
  state: State,
  { name, basePath, versions }: ModelConfig,
  folders: Folders,
): Map<number, string> | null {
  if (!folders.has(basePath)) {
    warn(
      io,
      state,
      'E',
      'sources/storage_path/file_system_storage_path_source.cc:373',
      `FileSystemStoragePathSource encountered a filesystem access error: Could not find base path ${basePath} for servable ${name} with error NOT_FOUND: ${basePath} not found`,
      `Mount the model's folder there: volumes: ["./models/${name}:${basePath}"], with the file ${basePath}/1/${MODEL_FILE}. Until then the server does not listen.`,
    )
    return null
  }
  const found = new Map(
    folders
      .in(basePath)
      .filter((folder) => /^\d+$/.test(folder) && folders.in(`${basePath}/${folder}`).length > 0)
      .map((folder) => [Number(folder), folder]),
  )
  const numbers = [...found.keys()].sort((a, b) => b - a)
  const wanted =
    versions === 'all'
      ? numbers
      : 'latest' in versions
        ? numbers.slice(0, versions.latest)
        : numbers.filter((number) => versions.specific.includes(number))
  if (typeof versions === 'object' && 'specific' in versions) {
    for (const number of versions.specific.filter((one) => !found.has(one))) {
      warn(
        io,
        state,
        'W',
        'sources/storage_path/file_system_storage_path_source.cc:307',
        `Version ${number} of servable ${name}, which was requested to be served as a 'specific' version in the servable's version policy, was not found in the file system`,
        `Its file would be ${basePath}/${number}/${MODEL_FILE}.`,
      )
    }
  }
  if (wanted.length === 0) {
    warn(
      io,
      state,
      'W',
      'sources/storage_path/file_system_storage_path_source.cc:314',
      `No versions of servable ${name} found under base path ${basePath}. Did you forget to name your leaf directory as a number (eg. '/1/')?`,
      `The file of the first version would be ${basePath}/1/${MODEL_FILE}.`,
    )
  }
  return new Map(wanted.map((number) => [number, found.get(number)!]))
}

export function load(io: ServerIo, state: State, version: Version): void {
  const { model: name, number, path } = version
  if (version.state !== 'LOADING') return
  log(io, 'I', 'core/loader_harness.cc:76', `Loading servable version ${idOf(version)}`)
  try {
    const opened = openModel(io, `${path}/${MODEL_FILE}`)
    if (!opened)
      throw new ModelError(
        'NO_SUCHFILE',
        `Could not find SavedModel .pb or .pbtxt at supplied export directory path: ${path}. Check that the directory exists and that you have the right permissions for accessing it.`,
      )
    Object.assign(version, {
      state: 'AVAILABLE',
      error: '',
      loaded: { name, version: String(number), file: opened.file, cost: state.cost, policy: state.settings.policy },
    })
    log(io, 'I', 'core/loader_harness.cc:108', `Successfully loaded servable version ${idOf(version)}`)
  } catch (error) {
    if (!(error instanceof ModelError)) throw error
    version.error = `${error.code === 'NO_SUCHFILE' ? 'NOT_FOUND' : 'INVALID_ARGUMENT'}: ${error.message}`
    version.tries++
    log(io, 'W', 'util/retrier.cc:46', `Loading servable: ${idOf(version)} failed: ${version.error}`)
    if (version.tries === 1)
      io.problem(
        'model',
        `${path}: ${error.message.replace(/\w$/, '$&.')}${error.code === 'NO_SUCHFILE' ? ` A lab runs models in the ONNX format: put the model there as ${MODEL_FILE} (docs/projects/MODELS.md).` : ''} The server tries again in ${state.settings.retryAfter / 1e9} s; restart it to load the model at once.`,
      )
    if (version.tries <= state.settings.retries)
      io.at(io.now + state.settings.retryAfter, { retry: name, number } satisfies VersionDue)
    else {
      version.state = 'END'
      log(
        io,
        'I',
        'core/loader_harness.cc:185',
        `Encountered an error for servable version ${idOf(version)}: ${version.error}`,
      )
    }
  }
}

/** A version stays until another one of its model is available. */
function unload(io: ServerIo, state: State, isOver: (version: Version) => boolean): void {
  for (const version of state.versions.filter((one) => one.state !== 'END' && isOver(one))) {
    const others = state.versions.filter(({ model }) => model === version.model)
    if (
      others.some((one) => one.state === 'LOADING' && !isOver(one)) &&
      !others.some((one) => one.state === 'AVAILABLE' && !isOver(one))
    )
      continue
    Object.assign(version, { state: 'END', error: '', loaded: null })
    log(io, 'I', 'core/loader_harness.cc:158', `Done unloading servable version ${idOf(version)}`)
  }
}

/** The server opens its ports once every model has a version. */
function listenIfReady(io: ServerIo, state: State): void {
  if (state.isListening) return
  const of = (name: string): Version[] => state.versions.filter(({ model }) => model === name)
  const lost = state.models.flatMap(({ name }) => (of(name).some((version) => version.state !== 'END') ? [] : of(name)))
  if (lost.length > 0)
    throw startupError(
      `UNKNOWN: ${lost.length} servable(s) did not become available: {${lost.map((version) => `{${idOf(version)} due to error: ${version.error}}, `).join('')}}`,
    )
  if (!state.models.every(({ name }) => of(name).some((version) => version.state === 'AVAILABLE'))) return
  state.isListening = true
  io.listen(state.settings.port)
  log(io, 'I', 'model_servers/server.cc:451', `Exporting HTTP/REST API at:localhost:${state.settings.port} ...`)
}

/** Reads the file of `--model_config_file` again. */
export function pollConfig(io: ServerIo, state: State): void {
  try {
    const models = readModelConfigs(parseServingFlags(state.spec).flags, io.texts())
    if (JSON.stringify(models) === JSON.stringify(state.models)) return
    log(io, 'I', 'model_servers/server_core.cc:516', 'Adding/updating models.')
    state.labels = resolveVersionLabels(state, models)
    state.models = models
    pollFiles(io, state)
  } catch (error) {
    if (!(error instanceof ServerExit)) throw error
    const reason = error.message.replace(/^Failed to start server. Error: \w+: /, '')
    warn(
      io,
      state,
      'E',
      'model_servers/server.cc:177',
      `PollFilesystemAndReloadConfig failed to ReloadConfig: ${reason}`,
      'The server keeps its earlier settings.',
    )
  }
}

/** The versions of all labels. A label can only name a version that is available, unless a flag allows it. */
export function resolveVersionLabels(
  { versions, labels: before, settings }: Pick<State, 'versions' | 'labels' | 'settings'>,
  models: readonly ModelConfig[],
): State['labels'] {
  return Object.fromEntries(
    models.map(({ name, labels }) => {
      for (const [label, number] of Object.entries(labels)) {
        const earlier = before[name]?.[label]
        const mayWait = settings.labelsBeforeVersions && (earlier === undefined || earlier === number)
        if (mayWait || versions.some((one) => one.model === name && one.number === number && one.state === 'AVAILABLE'))
          continue
        throw startupError(
          `FAILED_PRECONDITION: Request to assign label to version ${number} of model ${name}, which is not currently available for inference`,
        )
      }
      return [name, labels]
    }),
  )
}
