import { isFolder, type File, type Folder } from './disk.ts'
import type { Program } from './program.ts'
import type { ServerImage } from './server.ts'

/** A server as plain data (SPEC C5), without what every engine has: the program and its unchanged files. */
export interface SavedServer {
  image: Omit<ServerImage, 'program'>
  /** The files whose bytes were left out, and where the sandbox's archive has them. */
  packed: [file: File, at: number, length: number][]
}

/** Takes the image apart. `archive`: the files with which every server starts. */
export function saveServer({ program: _, ...image }: ServerImage, archive: Uint8Array): SavedServer {
  const packed: SavedServer['packed'] = []
  for (const file of filesIn(image.disk.root)) {
    if (file.bytes.buffer !== archive.buffer) continue
    packed.push([file, file.bytes.byteOffset - archive.byteOffset, file.bytes.length])
    file.bytes = new Uint8Array()
  }
  return { image, packed }
}

export function loadServer({ image, packed }: SavedServer, program: Program, archive: Uint8Array): ServerImage {
  for (const [file, at, length] of packed) file.bytes = archive.subarray(at, at + length)
  return { ...image, program }
}

function* filesIn(folder: Folder): Iterable<File> {
  for (const node of folder.children.values()) {
    if (isFolder(node)) yield* filesIn(node)
    else yield node
  }
}
