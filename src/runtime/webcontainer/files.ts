import type { FileSystemTree } from '@webcontainer/api'
import type { Container } from './api.ts'

/** The folder of the host's package in a container. */
export const HOST_FOLDER = 'faultline-host'

/**
 * Files of the host's package by path. Texts are mounted as one tree. Bytes are written separately, because a tree with
 * them would become one large JSON text.
 */
export type HostFiles = Readonly<Record<string, string | Uint8Array>>

/** Where a container's files come from. */
export interface FileSource {
  /** The host's programs, and the part of the sandbox that starts Python. */
  hostFiles(this: void): Promise<HostFiles>
  /** Any other file, by its path in the sandbox. */
  sandboxFile(this: void, path: string): Promise<Uint8Array>
}

/** Writes files into the host's folder. Returns their size. */
export async function storeFiles(container: Container, files: HostFiles): Promise<number> {
  const texts: Record<string, string> = {}
  const bytes: [string, Uint8Array][] = []
  for (const [path, content] of Object.entries(files)) {
    if (typeof content === 'string') texts[`${HOST_FOLDER}/${path}`] = content
    else bytes.push([`${HOST_FOLDER}/${path}`, content])
  }
  if (Object.keys(texts).length > 0) await container.mount(toFileSystemTree(texts))
  for (const [path, content] of bytes) {
    await container.fs.mkdir(path.slice(0, path.lastIndexOf('/')), { recursive: true })
    await container.fs.writeFile(path, content)
  }
  return Object.values(files).reduce((sum, { length }) => sum + length, 0)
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
