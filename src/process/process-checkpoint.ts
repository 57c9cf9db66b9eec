import type { MeasurableCheckpoint } from '../contract/process.ts'
import type { Ns } from '../lib/time.ts'
import type { EntropyState } from './entropy.ts'
import type { FilesCheckpoint } from './filesystem.ts'
import type { ProcessModels } from './models.ts'
import type { PacksState } from './packs.ts'
import type { SavedInterpreter } from './saved-interpreter.ts'
import type { SavedMemory } from './saved-memory.ts'
import type { KnownFiles } from './volumes.ts'

/** The state of a Python process, to return to in the same sandbox. */
export interface Checkpoint extends MeasurableCheckpoint, OwnState {
  memory: SavedMemory
  files: FilesCheckpoint
  packs: PacksState
  /** The length of the interpreter's table of JavaScript values. */
  references: number
}

/** The same as plain data, which another sandbox can load. */
export interface SerializedCheckpoint extends OwnState {
  interpreter: SavedInterpreter
  lastStack: number
}

/** The state of a process outside its interpreter. */
export interface OwnState {
  entropy: EntropyState
  /** See RandomDevice. */
  unread: Uint8Array
  steps: number
  uptime: number
  processorTime: Ns
  exited: boolean
  limits: { memory: number; allowed: number | null; disk: number; umask: number }
  volumes: KnownFiles
  models: ProcessModels['sessions']
  /** The state depends on the process's entropy, so only a process with the same entropy can continue from it. */
  isByChance: boolean
}

export function* listCheckpointBuffers(memory: SavedMemory, files: FilesCheckpoint): Iterable<ArrayBufferView> {
  yield* memory.parts()
  for (const { data } of files.entries.values()) if (data instanceof Uint8Array) yield data
  for (const { file } of files.open) if (file.deleted) yield file.deleted.bytes
}
