import type { Files } from './contract.ts'

export { applyEdits, computeFileEdits, isSameContent } from './contract.ts'

export type ProjectFiles = Readonly<Files>

/** Whether `path` is the file `place`, or lies in the folder `place`. */
export const isWithin = (path: string, place: string): boolean => path === place || path.startsWith(`${place}/`)

/** Explains in a line why `path` cannot be the name of a new file; '' if it can. */
export function pathProblem(path: string, files: ProjectFiles): string {
  if (path === '') return 'Give the file a name, such as orders/clients.py.'
  if (Object.hasOwn(files, path)) return `${path} already exists.`
  if (path.startsWith('/') || path.endsWith('/')) return 'Use a path inside the project, such as orders/clients.py.'
  const bad = path.split('/').find((part) => part === '' || part === '.' || part === '..' || !/^[\w.@+-]+$/.test(part))
  if (bad !== undefined)
    return `“${bad}” cannot be part of a path here: use letters, digits, dots, dashes and underscores.`
  return placeProblem(path, files)
}

/** Does the same for a path with a valid name: another file or folder may be in its way. */
export function placeProblem(path: string, files: ProjectFiles): string {
  if (Object.keys(files).some((other) => other.startsWith(`${path}/`))) return `${path} is already a folder.`
  const parents = path
    .split('/')
    .slice(0, -1)
    .map((_, i, all) => all.slice(0, i + 1).join('/'))
  const file = parents.find((parent) => Object.hasOwn(files, parent))
  return file === undefined ? '' : `${file} is a file, so it cannot be used as a folder.`
}
