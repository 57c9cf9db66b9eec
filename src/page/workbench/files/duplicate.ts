import { isWithin, pathProblem, type ProjectFiles } from '../../shared/stores/files.ts'
import type { WorkspaceStore } from '../../lab/stores/workspace.ts'

/** Suggests a free name for a copy. It has an underscore, so that Python can import it. */
export function copyName(path: string, files: ProjectFiles): string {
  const ending = Object.hasOwn(files, path) ? (/(?<=[^/])\.\w+$/.exec(path)?.[0] ?? '') : ''
  for (let n = 1; ; n++) {
    const name = `${path.slice(0, path.length - ending.length)}_copy${n === 1 ? '' : n}${ending}`
    if (!Object.keys(files).some((other) => isWithin(other, name))) return name
  }
}

/** [U57] Copies a file, or a folder with everything in it, and shows the copy. Returns '' or why that is impossible. */
export function duplicate(workspace: WorkspaceStore, from: string, to: string): string {
  const { files, active, applyEdits } = workspace.getState()
  const problem = pathProblem(to, files)
  if (problem !== '') return problem
  const copyOf = (path: string) => to + path.slice(from.length)
  const paths = Object.keys(files).filter((path) => isWithin(path, from))
  applyEdits(
    Object.fromEntries(paths.map((path) => [copyOf(path), files[path]!])),
    copyOf(isWithin(active, from) ? active : (paths.find((path) => path.endsWith('.py')) ?? paths[0]!)),
  )
  return ''
}
