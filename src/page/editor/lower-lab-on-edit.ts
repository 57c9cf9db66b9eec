import type { LessonStores } from '../lab/index.ts'
import { monaco } from './monaco.ts'

const { CONTENT_TEXT, CONTENT_EMPTY } = monaco.editor.MouseTargetType
/** In px. */
const HIDDEN_BELOW = 10

/** [U50] Lowers the lab when the learner clicks or types in the code. Reading, scrolling and the gutter leave it. */
export function lowerLabOnEdit(editor: monaco.editor.ICodeEditor, ui: LessonStores['ui']): void {
  const lower = () => {
    if (ui.getState().isLabRaised && editor.hasTextFocus()) ui.getState().raiseLab(false)
  }
  editor.onMouseUp(({ target: { type } }) => {
    if (type === CONTENT_TEXT || type === CONTENT_EMPTY) lower()
  })
  editor.onDidChangeModelContent(lower)
  editor.onDidChangeCursorPosition(({ source }) => {
    if (source === 'keyboard') lower()
  })
  let { height } = editor.getLayoutInfo()
  editor.onDidLayoutChange((now) => {
    // Monaco gives a hidden editor a few pixels, in which the cursor's line would become the first.
    if (now.height < HIDDEN_BELOW) return
    const cursor = editor.getPosition()
    const top = cursor === null ? -1 : editor.getTopForLineNumber(cursor.lineNumber) - editor.getScrollTop()
    const isNewlyCovered = now.height < height && top >= 0 && top < height
    height = now.height
    // The line that was being written stays in view when the lab rises.
    if (isNewlyCovered) editor.revealLine(cursor!.lineNumber, monaco.editor.ScrollType.Immediate)
  })
}
