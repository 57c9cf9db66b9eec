import type { LessonStores } from '../../lab/index.ts'
import { callWorker } from '../../shared/worker-calls.ts'
import { plainToast } from '../../design/index.ts'
import type { EditorHandle } from '../editor.ts'
import { monaco } from '../monaco.ts'
import { collectPythonSources } from './sync-files.ts'
import type { RuffFault } from './ruff-rules.ts'
import type { RuffFunctions } from './ruff.worker.ts'
import { editorFolder } from './editor-folder.ts'
import { onDemand } from './on-demand.ts'

/** How long (ms) typing must pause before Ruff checks, because half-written code has errors of its own. */
const PAUSE_MS = 500

/** Lets the editor format with Ruff. `lint` marks its warnings in the open files. Either starts it. */
export function addRuff(editor: EditorHandle, stores: LessonStores): { lint(): void; dispose(): void } {
  const { workspace } = stores
  /** The text to which each file's marks belong. */
  const checked = new Map<string, string>()
  const ruff = onDemand(stores, async (signal, onLoaded) => {
    const folder = await editorFolder()
    signal.throwIfAborted()
    const calls = callWorker<RuffFunctions>(
      new Worker(new URL('./ruff.worker.ts', import.meta.url), { type: 'module', name: 'ruff' }),
    )
    signal.addEventListener('abort', () => calls.$close())
    await calls.load(folder)
    onLoaded()
    // A check may have ended the start that was asked for.
    checkSoon()
    return calls
  })

  const findUnchecked = () =>
    Object.entries(collectPythonSources(workspace)).filter(
      ([path, text]) => workspace.getState().open.includes(path) && checked.get(path) !== text,
    )
  const check = async () => {
    const tool = findUnchecked().length > 0 ? await ruff.use() : null
    if (tool === null) return
    await Promise.allSettled(
      findUnchecked().map(async ([path, text]) => {
        const faults = await tool.faultsIn(text)
        checked.set(path, text)
        editor.mark('ruff', path, faults.map(markerOf))
      }),
    )
  }
  let timer = 0
  function checkSoon(): void {
    clearTimeout(timer)
    timer = window.setTimeout(() => void check(), PAUSE_MS)
  }

  const formatter = monaco.languages.registerDocumentFormattingEditProvider(
    { language: 'python', scheme: 'lab' },
    {
      async provideDocumentFormattingEdits(model, _options, token) {
        const tool = await ruff.use()
        if (token.isCancellationRequested) return []
        const text = await tool?.formatted(model.getValue()).catch(() => null)
        if (typeof text === 'string') return [{ range: model.getFullModelRange(), text }]
        plainToast(
          tool === null
            ? 'The formatter did not load.'
            : `${model.uri.path.slice(1)} has a syntax error, so it cannot be formatted. Go to the next problem with Alt+F8.`,
        )
        return []
      },
    },
  )
  return {
    lint: checkSoon,
    dispose() {
      clearTimeout(timer)
      formatter.dispose()
      ruff.dispose()
      editor.unmark('ruff')
    },
  }
}

const markerOf = ({ message, start_location: start, end_location: end }: RuffFault): monaco.editor.IMarkerData => ({
  severity: monaco.MarkerSeverity.Warning,
  message,
  startLineNumber: start.row,
  startColumn: start.column,
  endLineNumber: end.row,
  endColumn: end.column,
})
