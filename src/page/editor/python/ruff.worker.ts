import { offerToPage } from '../../shared/worker-calls.ts'
import { editorFiles, type EditorFolder } from './editor-files.ts'
import { configureRuff, type Ruff } from './ruff-rules.ts'

let loading: Promise<ReturnType<typeof configureRuff>> | null = null

async function load(folder: EditorFolder): Promise<ReturnType<typeof configureRuff>> {
  const [ruff, [code]] = await Promise.all([
    import(/* @vite-ignore */ `${folder.at}ruff.js`) as Promise<Ruff>,
    editorFiles(folder, '.wasm'),
  ])
  await ruff.default({ module_or_path: code! })
  return configureRuff(ruff)
}

/** Runs Ruff in a worker, for formatting and for problems that Pyright does not find. */
const functions = {
  faultsIn: async (folder: EditorFolder, text: string) => (await (loading ??= load(folder))).faultsIn(text),
  formatted: async (folder: EditorFolder, text: string) => (await (loading ??= load(folder))).formatted(text),
}
export type RuffFunctions = typeof functions

offerToPage(functions)
