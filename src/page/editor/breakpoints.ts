import { getFileText } from '../../contract/files.ts'
import { followLine, moveBreakpointsWithEdits } from '../lab/stores/follow-line.ts'
import type { LessonStores } from '../lab/index.ts'
import { trackLine } from '../lab/stores/track-lines.ts'
import { monaco } from './monaco.ts'
import './breakpoints.css'
import { findBreakableLine } from './statement-line.ts'

const MARK: monaco.editor.IModelDecorationOptions = {
  lineNumberClassName: 'faultline-breakpoint',
}

/**
 * [DB6] Shows the breakpoints of a Python file on its line numbers, where a click or F9 toggles one. `pathOf`: the
 * workspace's path of the file that the editor shows.
 */
export function showBreakpoints(
  editor: monaco.editor.IStandaloneCodeEditor,
  stores: LessonStores,
  pathOf: () => string | undefined,
): void {
  const { ui, workspace } = stores
  moveBreakpointsWithEdits(stores)
  const marks = editor.createDecorationsCollection()
  /** The debugger may show older code, in which a breakpoint has another line. */
  const listShown = () => {
    const [model, file] = [editor.getModel(), pathOf() ?? '']
    const text = getFileText(workspace.getState().files, file)
    if (model === null || text === undefined) return []
    const own = ui.getState().breakpoints.filter((one) => one.file === file)
    return own.map((one) => ({ one, line: trackLine(text, model.getValue(), one.line) }))
  }
  const draw = () =>
    marks.set(listShown().map(({ line }) => ({ range: new monaco.Range(line, 1, line, 1), options: MARK })))
  const toggle = (clicked: number | undefined) => {
    const [model, file, shown] = [editor.getModel()!, pathOf(), listShown()]
    if (clicked === undefined || !file?.endsWith('.py')) return
    const line = shown.some((one) => one.line === clicked)
      ? clicked
      : findBreakableLine(model.getLinesContent(), clicked)
    const there = shown.filter((one) => one.line === line).map(({ one }) => one)
    const added = { file, line: followLine(stores, { files: { [file]: model.getValue() } }, { file, line }).line }
    ui.setState(({ breakpoints }) => ({
      breakpoints: there.length > 0 ? breakpoints.filter((one) => !there.includes(one)) : [...breakpoints, added],
    }))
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
  editor.onDidChangeModelContent(draw)
  const unsubscribe = ui.subscribe((now, before) => now.breakpoints !== before.breakpoints && draw())
  editor.onDidDispose(() => {
    unsubscribe()
    action.dispose()
  })
}
