import type { Requests } from '../../http/serve.ts'
import type { ProcessSpec } from '../../../contract/process.ts'
import type { Ns } from '../../../lib/time.ts'
import type { Batches, LoadedModel } from '../batches.ts'
import type { ModelConfig } from './model-config.ts'
import type { Settings } from './settings.ts'

export interface State {
  spec: Pick<ProcessSpec, 'volumes'>
  cost: LoadedModel['cost']
  settings: Settings
  models: Map<string, Model>
  /** When the repositories are looked at again, if something has changed in them. */
  isPollDue: boolean
  requests: Requests
  batches: Batches<Call>
}

/** A model that the server has met. `files`: what the repository had when it was loaded, to notice changes. */
export interface Model {
  config: ModelConfig
  versions: Map<number, Version>
  files: string
}
/** `loaded`: null if the version is not available, for the reason. */
export interface Version {
  loaded: LoadedModel | null
  reason: string
  stats: Stats
}

export interface Stats {
  last: number
  success: Count
  fail: Count
  queue: Count
  compute: Count
  runs: number
  rows: number
  batches: Map<number, Count>
}
export interface Count {
  count: number
  ns: Ns
}
export const newStats = (): Stats => ({
  last: 0,
  success: newCount(),
  fail: newCount(),
  queue: newCount(),
  compute: newCount(),
  runs: 0,
  rows: 0,
  batches: new Map(),
})
export const newCount = (): Count => ({ count: 0, ns: 0 })

/**
 * A request that a model works on. `binary`: the outputs that are wanted as bytes. `classes`: how many classes of an
 * output, by its name.
 */
export interface Call {
  id: string
  model: string
  version: number
  binary: string[] | 'all'
  classes: Record<string, number>
}
