import fs from 'node:fs'
import path from 'node:path'

/** These statements are removed before the code runs. */
const TYPES_ONLY = /^(?:import|export) type (?:\{[^}]*\}|\*(?: as \w+)?|\w+) from '[^']+'/gm
/** The formatter guarantees the single quotes. */
const IMPORT = /(?:\bfrom |\bimport\(?\s*)'(\.\.?\/[^'?]+)(?:\?\w+)?'/g
/** The path of a worker or a program, from the script's folder or from the project's root. */
const PROGRAM = /'((?:\.\.?|src|tools)\/[\w./-]+\.(?:tsx?|mjs|py))'/g

export const isScript = (file: string): boolean => /\.(tsx?|mjs)$/.test(file)

const pathsIn = (file: string, source: string, pattern: RegExp): string[] =>
  [...source.replace(TYPES_ONLY, '').matchAll(pattern)].map(([, name]) =>
    name!.startsWith('.') ? path.posix.join(file, '..', name!) : name!,
  )

/** Returns the files that one of our scripts imports when it runs. All paths are relative to the project's root. */
export const listImports = (file: string, source: string): string[] => pathsIn(file, source, IMPORT)

/** Returns the files that one of our scripts imports or starts. */
export const listSources = (file: string, source: string): string[] => [
  ...listImports(file, source),
  ...pathsIn(file, source, PROGRAM),
]

/** Returns `entries` and everything that `next` leads to from them, directly or not. */
export function findReachable(entries: Iterable<string>, next: (file: string) => Iterable<string>): Set<string> {
  const found = new Set(entries)
  for (const file of found) for (const other of next(file)) found.add(other)
  return found
}

/** Returns the sorted files of these programs: all that they import or start, apart from libraries. */
export function collectSources(root: string, entries: string[]): string[] {
  const exists = (file: string): boolean => fs.existsSync(path.join(root, file))
  const missing = entries.find((entry) => !exists(entry))
  if (missing !== undefined) throw new Error(`${path.join(root, missing)} is missing`)
  const files = findReachable(entries, (file) => {
    if (!isScript(file) || !exists(file)) return []
    return listSources(file, fs.readFileSync(path.join(root, file), 'utf8'))
  })
  return [...files].filter(exists).sort()
}
