import type { BlockedReload } from '../../lab/reload/reload-plan.ts'

/**
 * Returns "orders runs your last working version until line 12 is complete". Adds the file's name if another file is
 * open.
 */
export function heldBackText(held: readonly BlockedReload[], active = ''): string {
  const names = [...new Set(held.map(({ process }) => process))]
  const { path, line } = held[0]!
  return `${names.join(', ')} ${names.length === 1 ? 'runs' : 'run'} your last working version until line ${line}${path === active ? '' : ` of ${path}`} is complete`
}
