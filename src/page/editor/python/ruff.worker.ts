import { collectGarbage } from '../../../lib/collect-garbage.ts'
import { offerToPage } from '../../shared/worker-calls.ts'
import { editorFiles, type EditorFolder } from './editor-files.ts'
import { configureRuff, type Ruff } from './ruff-rules.ts'

let loaded: ReturnType<typeof configureRuff>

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
  /** Must have ended before another function is called. */
  async load(folder: EditorFolder) {
    loaded = await load(folder)
    // The download leaves several copies of the program.
    collectGarbage()
  },
  faultsIn: (text: string) => loaded.faultsIn(text),
  formatted: (text: string) => loaded.formatted(text),
}
export type RuffFunctions = typeof functions

offerToPage(functions)
