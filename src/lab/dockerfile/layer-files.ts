import { containerPath } from '../../contract/container.ts'
import { toFileBytes, type Files } from '../../contract/files.ts'
import { hashWords } from '../../lib/hash-words.ts'
import { matchesPatterns } from './dockerignore.ts'

/** The workspace files in a build context or a stage, by their absolute paths there. */
export type Tree = Map<string, string>

/** The files of a build context. */
export function contextTree(paths: readonly string[], folder: string): Tree {
  const prefix = folder === '' ? '' : `${folder}/`
  const sent = paths.filter((path) => path.startsWith(prefix)).sort()
  return new Map(sent.map((path) => [`/${path.slice(prefix.length)}`, path]))
}

/** What `COPY source target` adds. `source` may have wildcards. With `into`, the target is a folder. */
export function copiedFrom(tree: Tree, source: string, to: string, into: boolean, excluded: string[] = []): Tree {
  const rule = { from: source.slice(1), to, ...(into ? { into } : {}) }
  const added: Tree = new Map()
  for (const [path, file] of tree) {
    const target = containerPath(rule, path.slice(1))
    if (target !== null && !matchesPatterns(excluded, target.slice(to.length).replace(/^\//, '')))
      added.set(target, file)
  }
  return added
}

/** The paths of a tree that are `pattern`, or lie below it. */
export const pathsAt = (tree: Tree, pattern: string): string[] =>
  [...tree.keys()].filter((path) => containerPath({ from: pattern.slice(1), to: '/' }, path.slice(1)) !== null)

/** What identifies these files in a cache key. */
export const digestTreeFiles = (tree: Tree, files: Files): string[][] =>
  [...tree].map(([path, file]) => [path, digest(toFileBytes(files[file]!))])

export const computeLayerKey = (...inputs: unknown[]): string =>
  digest(new TextEncoder().encode(JSON.stringify(inputs)))

const digest = (bytes: Uint8Array): string =>
  hashWords(Int32Array.from(bytes))
    .map((half) => (half >>> 0).toString(16).padStart(8, '0'))
    .join('')
