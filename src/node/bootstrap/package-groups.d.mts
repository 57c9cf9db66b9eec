export type Group = 'set-up' | 'page' | 'tools'

interface Entry {
  version?: string
  resolved?: string | undefined
  integrity?: string | undefined
  optional?: boolean | undefined
  os?: string | string[] | undefined
  cpu?: string | string[] | undefined
  libc?: string[] | undefined
  bin?: Record<string, string> | undefined
  hasInstallScript?: boolean
  dependencies?: Record<string, string>
  devDependencies?: Record<string, string>
  optionalDependencies?: Record<string, string>
  peerDependencies?: Record<string, string>
  peerDependenciesMeta?: Record<string, unknown>
}

/** The `packages` of a package-lock.json, by their paths. The project itself has the empty path. */
export type Locked = Record<string, Entry>

export const GROUPS: Group[]
export function membersOf(locked: Locked, group: Group): string[]
export function lockOf(locked: Locked, group: Group, registry?: string): Locked
