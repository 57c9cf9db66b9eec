import type { Environments, Host } from './environments.ts'
import { modelledEnvironments } from './modelled-environments.ts'
import { runtimeEnvironments } from './runtime.ts'

/** The kind of environments that a function has. */
export const selectEnvironments = ({ settings }: Pick<Host, 'settings'>): Environments =>
  settings.modelled ? modelledEnvironments : runtimeEnvironments
