import { getErrorMessage } from '../../../../lib/error-message.ts'
import type { LessonStores } from '../../../stores/index.ts'
import { plainToast } from '../../design/index.ts'
import type { EditorHandle } from '../editor.ts'
import { monaco } from '../monaco.ts'
import { collectPythonSources } from './sync-files.ts'
import type { RuffFault } from './ruff-rules.ts'
import type { FromRuff, ToRuff } from './ruff.worker.ts'
import type { EditorFolder } from './editor-files.ts'
import { editorFolder } from './editor-folder.ts'

/** How long (ms) typing must pause before Ruff checks, because half-written code has errors of its own. */
const PAUSE_MS = 500

export function startRuff(editor: EditorHandle, workspace: LessonStores['workspace']): () => void {
  const worker = new Worker(new URL('./ruff.worker.ts', import.meta.url), { type: 'module', name: 'ruff' })
  const waiting = new Map<number, (answer: FromRuff) => void>()
  worker.onmessage = ({ data }: MessageEvent<FromRuff>) => {
    waiting.get(data.id)?.(data)
    waiting.delete(data.id)
  }
  let last = 0
  let folder: Promise<EditorFolder> | undefined
  const ask = (text: string, wants: ToRuff['wants']) =>
    new Promise<FromRuff>((resolve) => {
      const id = ++last
      folder ??= editorFolder()
      folder.then(
        (known) => {
          waiting.set(id, resolve)
          worker.postMessage({ id, folder: known, text, wants } satisfies ToRuff)
        },
        (error: unknown) => resolve({ id, problem: getErrorMessage(error) }),
      )
    })

  const checked = new Map<string, string>()
  const check = async () => {
    const texts = collectPythonSources(workspace)
    for (const path of workspace.getState().open) {
      const text = texts[path]
      if (text === undefined || checked.get(path) === text) continue
      checked.set(path, text)
      const answer = await ask(text, 'faults')
      if ('faults' in answer && checked.get(path) === text) editor.mark('ruff', path, answer.faults.map(markerOf))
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
        const answer = await ask(model.getValue(), 'format')
        if ('text' in answer) return [{ range: model.getFullModelRange(), text: answer.text }]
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
    worker.terminate()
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
