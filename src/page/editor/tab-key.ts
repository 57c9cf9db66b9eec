import type { monaco } from './monaco.ts'

/** Boxes that Escape closes first, before it lets Tab leave the editor. */
const OPEN = '.monaco-editor .suggest-widget.visible, .monaco-editor .find-widget.visible'

/** Tab indents. It leaves the editor after Escape, or if the reader came by Tab and has done nothing else there. */
export function handleTabKey(editor: monaco.editor.ICodeEditor): void {
  let cameByTab = false
  const note = (event: Event) => {
    cameByTab = event instanceof KeyboardEvent && event.key === 'Tab'
  }
  const leaves = (tabFocusMode: boolean) => editor.updateOptions({ tabFocusMode })
  for (const type of ['keydown', 'pointerdown']) window.addEventListener(type, note, true)
  editor.onDidDispose(() => {
    for (const type of ['keydown', 'pointerdown']) window.removeEventListener(type, note, true)
  })
  editor.onDidFocusEditorText(() => leaves(cameByTab))
  editor.onMouseDown(() => leaves(false))
  editor.onKeyDown(({ browserEvent: { key } }) => {
    if (key === 'Escape') leaves(document.querySelector(OPEN) === null && editor.getSelections()?.length === 1)
    else if (key !== 'Tab' && key !== 'Shift') leaves(false)
  })
}
