/**
 * Joins a relative path to a folder of the workspace ('' is its root). Returns null if the path is absolute or leads
 * outside.
 */
export function resolvePath(base: string, path: string): string | null {
  if (path.startsWith('/') || path.includes('\\') || /^[a-z]+:\/\//i.test(path)) return null
  const steps = base === '' ? [] : base.split('/')
  for (const step of path.split('/')) {
    if (step === '..') {
      if (steps.pop() === undefined) return null
    } else if (step !== '' && step !== '.') steps.push(step)
  }
  return steps.join('/')
}

export const getParentFolder = (path: string): string => path.slice(0, Math.max(0, path.lastIndexOf('/')))

/** Joins a path in a container to a folder there. */
export function joinContainerPath(folder: string, path: string): string {
  const steps: string[] = []
  for (const step of (path.startsWith('/') ? path : `${folder}/${path}`).split('/')) {
    if (step === '..') steps.pop()
    else if (step !== '' && step !== '.') steps.push(step)
  }
  return `/${steps.join('/')}`
}
