import { readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { machineFailure } from '../../contract/machine-failure.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { leftOutMessage } from '../../lib/site-file.ts'
import { isSplitArchive, listPieces } from '../../process/archive-pieces.ts'
import type { ImageFile, ImageManifest, SandboxImage } from '../../process/image.ts'
import { assembleImage, type ImageParts } from '../engine/assemble-image.ts'
import type { FetchFile } from '../remote/file-requests.ts'

type ImportModule = (file: string) => Promise<Record<string, unknown>>

/** [W14] Reads the sandbox image in a WebContainer, whose disk gets most files only when they are requested. */
export async function readContainerImage(
  folder: string,
  fetchFile: FetchFile,
  importModule: ImportModule,
): Promise<SandboxImage> {
  const manifest = JSON.parse(readFileSync(join(folder, 'manifest.json'), 'utf8')) as ImageManifest
  const { files, libs, optional, snapshot } = manifest
  const pieces = files.filter(({ path }) => isSplitArchive(path)).flatMap(listPieces)
  const listed: ImageFile[] = [...files, ...libs, ...optional, ...pieces, ...(snapshot ? [snapshot] : [])]
  const find = (name: string): ImageFile => listed.find((file) => file.path === name || file.name === name)!
  const sizeOnDisk = ({ path }: ImageFile): number => statSync(join(folder, path), { throwIfNoEntry: false })?.size ?? 0

  async function locate(name: string): Promise<string> {
    const file = find(name)
    if (file.leftOut !== undefined) throw new Error(leftOutMessage(file.leftOut))
    if (sizeOnDisk(file) !== file.size)
      await fetchFile(file.path).catch((error: unknown) => {
        throw machineFailure(getErrorMessage(error))
      })
    // A write can succeed without storing the file.
    if (sizeOnDisk(file) !== file.size)
      throw machineFailure(`The WebContainer has stored ${sizeOnDisk(file)} of the ${file.size} bytes of ${file.path}.`)
    return join(folder, file.path)
  }
  async function bytes(name: string): Promise<Uint8Array<ArrayBuffer>> {
    const { buffer, byteOffset, length } = readFileSync(await locate(name))
    return new Uint8Array(buffer, byteOffset, length)
  }

  /** The pieces that the image waits for, but has not requested yet. */
  const awaited = new Map<string, () => void>()
  const request = (path: string): void => {
    awaited.get(path)?.()
    awaited.delete(path)
  }
  const parts: ImageParts = {
    manifest: Promise.resolve(manifest),
    bytes,
    consume: bytes,
    module: async (name) => importModule(await locate(name)),
    snapshot: async () => ({ bytes: await bytes(snapshot!.path), arriving: null }),
    archive: (path) => new Promise((resolve) => awaited.set(path, () => resolve(bytes(path)))),
  }
  const image = await assembleImage(parts, request)
  for (const { path, isCommon } of pieces) if (isCommon) request(path)
  await image.pieces!.waitForCommon()
  return image
}
