import { contentOf } from '../../../../lib/decompress.ts'
import { addressOf, type EditorManifest } from '../../../../lib/site-file.ts'

/** Downloads the editor's large files whose names have this ending. `at`: the address of their folder. */
export async function editorFiles(at: string, ending: '.zip' | '.wasm' | '.js'): Promise<Uint8Array<ArrayBuffer>[]> {
  const { files } = (await (await get(`${at}manifest.json`)).json()) as EditorManifest
  return Promise.all(
    files
      .filter(({ path }) => path.endsWith(ending))
      .map(async (file) => {
        const content = await contentOf(file, (await get(at + addressOf(file))).body!)
        return new Uint8Array(await content.arrayBuffer())
      }),
  )
}

async function get(address: string): Promise<Response> {
  const response = await fetch(address)
  if (!response.ok) throw new Error(`${address} answered ${response.status}`)
  return response
}
