import path from 'node:path'
import { ROOT } from '../../src/node/system/paths.ts'

/**
 * Returns the project's own file that a module's id stands for, such as "src/cli/main.ts"; null for a library or a
 * virtual module. Never compare an id with a native path: on Windows, it has forward slashes too.
 */
export function sourceOf(id: string): string | null {
  if (!path.isAbsolute(id)) return null
  const relative = path.relative(ROOT, id)
  const parts = relative.split(path.sep)
  // No relative path leads to another drive.
  const isOutside = parts[0] === '..' || path.isAbsolute(relative)
  return isOutside || parts.includes('node_modules') ? null : parts.join('/')
}
