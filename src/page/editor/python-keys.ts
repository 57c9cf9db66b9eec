import { plainToast } from '../design/index.ts'
import { monaco } from './monaco.ts'
import { diagnosticsStore } from './python/diagnostics-store.ts'

const { KeyCode, KeyMod } = monaco
const KEYS = [
  [KeyMod.CtrlCmd | KeyCode.Period, 'Quick fixes work'],
  [KeyCode.F2, 'Renaming a symbol works'],
  [KeyMod.Shift | KeyCode.F12, 'Finding references works'],
] as const

/** Says why a key that needs Pyright does nothing. */
export function explainPythonKeys(editor: monaco.editor.ICodeEditor): void {
  editor.onKeyDown((event) => {
    const [, subject] = KEYS.find(([keys]) => event.equals(keys)) ?? []
    const { help } = diagnosticsStore.getState()
    if (subject === undefined) return
    if (editor.getModel()?.getLanguageId() !== 'python') plainToast(`${subject} only in Python files.`)
    else if (help === 'failed') plainToast(`${subject} only with Python language support, which did not load.`)
    else if (help !== 'ready') plainToast(`${subject} once Python language support has loaded.`)
  })
}
