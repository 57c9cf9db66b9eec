import type { SettingsStore } from '../shared/stores/settings.ts'
import { toast } from '../design/index.ts'
import { monaco } from './monaco.ts'

const LEAVE = 'Press Escape, then Tab, to leave the editor.'

/**
 * [U43] Monaco gives a screen reader its text only in a mode that a page cannot turn on by detection. The editor's name
 * says which key does, and the choice is remembered.
 */
export function followScreenReaderMode(editor: monaco.editor.IStandaloneCodeEditor, settings: SettingsStore): void {
  const apply = (isOn: boolean) =>
    editor.updateOptions({
      accessibilitySupport: isOn ? 'on' : 'auto',
      ariaLabel: isOn ? `Code. ${LEAVE}` : `Code. Press Alt+Shift+F1 for screen reader mode. ${LEAVE}`,
    })
  apply(settings.getState().screenReader)
  const stop = settings.subscribe(({ screenReader }, before) => {
    if (screenReader !== before.screenReader) apply(screenReader)
  })
  editor.onDidDispose(stop)
  editor.onKeyDown((event) => {
    if (!event.equals(monaco.KeyMod.Alt | monaco.KeyMod.Shift | monaco.KeyCode.F1)) return
    event.preventDefault()
    const isOn = !settings.getState().screenReader
    settings.getState().setScreenReader(isOn)
    toast(`Screen reader mode is ${isOn ? 'on' : 'off'}.`)
  })
}
