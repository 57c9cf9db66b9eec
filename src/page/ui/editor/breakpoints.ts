import type { UiStore } from '../../stores/ui.ts'
import { monaco } from './monaco.ts'
import './breakpoints.css'
import { findBreakableLine } from './statement-line.ts'

const MARK: monaco.editor.IModelDecorationOptions = {
  lineNumberClassName: 'faultline-breakpoint',
  stickiness: monaco.editor.TrackedRangeStickiness.NeverGrowsWhenTypingAtEdges,
}

/**
 * [DB6] Shows the breakpoints of a Python file on its line numbers, where a click or F9 toggles one. `pathOf`: the
 * workspace's path of the file that the editor shows.
 */
export function showBreakpoints(
  editor: monaco.editor.IStandaloneCodeEditor,
  ui: UiStore,
  pathOf: () => string | undefined,
): void {
  const marks = editor.createDecorationsCollection()
  const lines = () => ui.getState().breakpoints.flatMap(({ file, line }) => (file === pathOf() ? [line] : []))
  const draw = () => {
    const model = editor.getModel()
    const shown = lines().filter((line) => line <= (model?.getLineCount() ?? 0))
    // A mark at the end of the indentation stays with its statement when a line is inserted above.
    const rangeOf = (line: number) =>
      new monaco.Range(line, model!.getLineFirstNonWhitespaceColumn(line) || 1, line, model!.getLineMaxColumn(line))
    marks.set(shown.map((line) => ({ range: rangeOf(line), options: MARK })))
  }
  const store = (wanted: number[]) => {
    const file = pathOf()
    if (!file?.endsWith('.py') || String(wanted) === String(lines())) return
    const others = ui.getState().breakpoints.filter((one) => one.file !== file)
    ui.setState({ breakpoints: [...others, ...wanted.map((line) => ({ file, line }))] })
  }
  const toggle = (clicked: number | undefined) => {
    if (clicked === undefined) return
    const line = lines().includes(clicked) ? clicked : findBreakableLine(editor.getModel()!.getLinesContent(), clicked)
    store(lines().includes(line) ? lines().filter((one) => one !== line) : [...lines(), line])
  }

  editor.onMouseDown(({ target, event }) => {
    const isNumber = target.type === monaco.editor.MouseTargetType.GUTTER_LINE_NUMBERS
    if (isNumber && event.leftButton && !event.shiftKey) toggle(target.position?.lineNumber)
  })
  const action = editor.addAction({
    id: 'faultline.toggle-breakpoint',
    label: 'Toggle Breakpoint',
    keybindings: [monaco.KeyCode.F9],
    precondition: 'editorLangId == python',
    contextMenuGroupId: 'debug',
    run: () => toggle(editor.getPosition()?.lineNumber),
  })
  editor.onDidChangeModel(draw)
  editor.onDidChangeModelContent(() => store([...new Set(marks.getRanges().map((range) => range.startLineNumber))]))
  const unsubscribe = ui.subscribe((now, before) => now.breakpoints !== before.breakpoints && draw())
  editor.onDidDispose(() => {
    unsubscribe()
    action.dispose()
  })
}
