import { decompressSiteFile } from '../../../lib/decompress.ts'
import { fetchOk, retryUnlessUpdated, verifyHash } from '../../../lib/site-download.ts'
import { buildVersionedUrl, type EditorManifest } from '../../../lib/site-file.ts'

/** The editor's large files, as this tab knows them. `at`: the address of their folder. */
export interface EditorFolder extends EditorManifest {
  at: string
}

/** Downloads the editor's large files whose names have this ending. */
export function editorFiles(
  { at, files }: EditorFolder,
  ending: '.zip' | '.wasm' | '.js',
): Promise<Uint8Array<ArrayBuffer>[]> {
  return Promise.all(
    files
      .filter(({ path }) => path.endsWith(ending))
      .map(async (file) => {
        const download = async (init?: RequestInit) =>
          verifyHash(file, await decompressSiteFile(file, (await fetchOk(at + buildVersionedUrl(file), init)).body!))
        // The page has looked for an update just before it started this worker.
        const content = await retryUnlessUpdated(download, async () => false)
        return new Uint8Array(await content.arrayBuffer())
      }),
  )
}
