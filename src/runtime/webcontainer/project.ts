import type { FileSystemTree } from '@webcontainer/api'

/**
 * The files in a container: those of a template, and the host's package beside them, so that npm does not have to
 * download it.
 */
export const HOST_FOLDER = 'faultline-host'
const PACKAGE = 'faultline-host'

export type ProjectFiles = Readonly<Record<string, string>>
/**
 * The host's package by path. Texts are mounted as one tree. Bytes are written separately, because a tree with them
 * would become one large JSON text.
 */
export type HostFiles = Readonly<Record<string, string | Uint8Array>>

/** The template's package.json, changed to use the host in the neighbouring folder. */
export function withHost(project: ProjectFiles): Record<string, string> {
  const manifest = JSON.parse(project['package.json'] ?? '{}') as { dependencies?: Record<string, string> }
  const dependencies = { ...manifest.dependencies, [PACKAGE]: `file:./${HOST_FOLDER}` }
  return { ...project, 'package.json': JSON.stringify({ ...manifest, dependencies }, null, 2) }
}

/** Converts files by path to the tree that `mount` expects. */
export function toFileSystemTree(files: Readonly<Record<string, string>>): FileSystemTree {
  const root: FileSystemTree = {}
  for (const [path, contents] of Object.entries(files)) {
    const parts = path.split('/')
    let folder = root
    for (const name of parts.slice(0, -1)) {
      const there = folder[name]
      const next = there && 'directory' in there ? there : { directory: {} }
      folder[name] = next
      folder = next.directory
    }
    folder[parts.at(-1)!] = { file: { contents } }
  }
  return root
}
