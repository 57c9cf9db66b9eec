import { containerPath } from './container.ts'
import type { CopyRule } from './lab.ts'

/**
 * The reverse of `containerPath`: the workspace path behind a path in the container, or null if the rule does not cover
 * it.
 */
export function toCopySource({ from, to, into }: CopyRule, path: string): string | null {
  const name = from.slice(from.lastIndexOf('/') + 1)
  if (path === to || (into && path === `${to}/${name}`)) return from
  const folder = to === '/' ? '/' : `${to}/`
  return path.startsWith(folder) ? `${from}${from === '' ? '' : '/'}${path.slice(folder.length)}` : null
}

/** The workspace file behind a path in the container, or null. */
export function workspacePath(copies: readonly CopyRule[], path: string, names: Iterable<string>): string | null {
  const known = [...names]
  for (const copied of copies.toReversed()) {
    const found = known.find((name) => containerPath(copied, name) === path)
    if (found !== undefined) return found
  }
  return null
}
