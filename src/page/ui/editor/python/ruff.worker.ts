import { getErrorMessage } from '../../../../lib/error-message.ts'
import { editorFiles, type EditorFolder } from './editor-files.ts'
import { configureRuff, type Ruff, type RuffFault } from './ruff-rules.ts'

/** Runs Ruff in a worker, for formatting and for problems that Pyright does not find. */
export type ToRuff = { id: number; folder: EditorFolder; text: string; wants: 'faults' | 'format' }
export type FromRuff =
  | { id: number; faults: RuffFault[] }
  | { id: number; text: string }
  | { id: number; problem: string }

let loading: Promise<ReturnType<typeof configureRuff>> | null = null

async function load(folder: EditorFolder): Promise<ReturnType<typeof configureRuff>> {
  const [ruff, [code]] = await Promise.all([
    import(/* @vite-ignore */ `${folder.at}ruff.js`) as Promise<Ruff>,
    editorFiles(folder, '.wasm'),
  ])
  await ruff.default({ module_or_path: code! })
  return configureRuff(ruff)
}

self.onmessage = async ({ data: { id, folder, text, wants } }: MessageEvent<ToRuff>) => {
  const answer = (message: FromRuff) => self.postMessage(message)
  try {
    const ruff = await (loading ??= load(folder))
    answer(wants === 'faults' ? { id, faults: ruff.faultsIn(text) } : { id, text: ruff.formatted(text) })
  } catch (error) {
    answer({ id, problem: getErrorMessage(error) })
  }
}
