import type { LessonStores } from '../../lab/index.ts'
import { callWorker } from '../../shared/worker-calls.ts'
import { plainToast } from '../../design/index.ts'
import type { EditorHandle } from '../editor.ts'
import { monaco } from '../monaco.ts'
import { collectPythonSources } from './sync-files.ts'
import type { RuffFault } from './ruff-rules.ts'
import type { RuffFunctions } from './ruff.worker.ts'
import type { EditorFolder } from './editor-files.ts'
import { editorFolder } from './editor-folder.ts'

/** How long (ms) typing must pause before Ruff checks, because half-written code has errors of its own. */
const PAUSE_MS = 500

export function startRuff(editor: EditorHandle, workspace: LessonStores['workspace']): () => void {
  const ruff = callWorker<RuffFunctions>(
    new Worker(new URL('./ruff.worker.ts', import.meta.url), { type: 'module', name: 'ruff' }),
  )
  let folder: Promise<EditorFolder> | undefined
  /** Resolves to null if Ruff fails or has ended. */
  const ask = <T>(call: (folder: EditorFolder, text: string) => Promise<T>, text: string) =>
    (folder ??= editorFolder()).then((known) => call(known, text)).catch(() => null)

  const checked = new Map<string, string>()
  const check = async () => {
    const texts = collectPythonSources(workspace)
    for (const path of workspace.getState().open) {
      const text = texts[path]
      if (text === undefined || checked.get(path) === text) continue
      checked.set(path, text)
      const faults = await ask(ruff.faultsIn, text)
      if (faults !== null && checked.get(path) === text) editor.mark('ruff', path, faults.map(markerOf))
    }
  }
  let timer = 0
  const checkSoon = () => {
    clearTimeout(timer)
    timer = window.setTimeout(() => void check(), PAUSE_MS)
  }
  checkSoon()
  const unsubscribe = workspace.subscribe((now, before) => {
    if (now.files !== before.files || now.open !== before.open) checkSoon()
  })

  const formatter = monaco.languages.registerDocumentFormattingEditProvider(
    { language: 'python', scheme: 'lab' },
    {
      async provideDocumentFormattingEdits(model) {
        const text = await ask(ruff.formatted, model.getValue())
        if (text !== null) return [{ range: model.getFullModelRange(), text }]
        plainToast(
          `${model.uri.path.slice(1)} has a syntax error, so it cannot be formatted. Go to the next problem with Alt+F8.`,
        )
        return []
      },
    },
  )
  return () => {
    clearTimeout(timer)
    unsubscribe()
    formatter.dispose()
    ruff.$close()
    editor.unmark('ruff')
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
