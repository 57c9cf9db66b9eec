import { selectTextFiles } from '../contract/files.ts'
import type { ProcessSpec } from '../contract/process.ts'
import type { PersistedFiles } from './filesystem.ts'

export type Source = readonly [path: string, text: string]

const decoder = new TextDecoder()

/** The files with which a program starts, as far as their paths match. */
export function listSources(
  { files, left, mountedCode }: Pick<ProcessSpec, 'files' | 'left' | 'mountedCode'>,
  paths = /\.py$/,
): Source[] {
  const sources: Source[] = Object.entries({ ...selectTextFiles(files), ...mountedCode }).filter(([path]) =>
    paths.test(path),
  )
  for (const [path, bytes] of (left as PersistedFiles | undefined) ?? [])
    if (bytes && paths.test(path)) sources.push([path, decoder.decode(bytes)])
  return sources
}

/** Every name under which one of these files or their folders could be imported. */
export const listOwnNames = (sources: readonly Source[]): Set<string> =>
  new Set(sources.flatMap(([path]) => path.replace(/\.py$/, '').split('/')))

export const getTopLevelName = (module: string): string => module.split('.')[0]!
