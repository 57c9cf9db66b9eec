import type { LineRange } from '../../contract/location.ts'
import { monaco } from './monaco.ts'
import './failure-marks.css'

/** `isExact`: the range is the lines at fault, and not a whole function. `text` stands above its first line. */
export interface FailureMark extends LineRange {
  isExact: boolean
  text: string
}

type Editor = monaco.editor.ICodeEditor

/** [U81] Returns a function that marks a failure's places in their files, and removes the earlier marks. */
export function createFailureMarks(
  editor: Editor,
  modelOf: (path: string) => monaco.editor.ITextModel | null,
): (marks: readonly FailureMark[]) => void {
  let drawn: { mark: FailureMark; model: monaco.editor.ITextModel; ids: string[] }[] = []
  let notes: string[] = []
  // A decoration belongs to its file, but a note to the editor, and its lines depend on the editor's width.
  const drawNotes = (): void =>
    editor.changeViewZones((zones) => {
      for (const id of notes) zones.removeZone(id)
      notes = drawn
        .filter(({ model }) => model === editor.getModel())
        .map(({ mark }) => zones.addZone(noteOf(mark, editor)))
    })
  editor.onDidChangeModel(drawNotes)
  editor.onDidLayoutChange(() => notes.length > 0 && drawNotes())
  return (marks) => {
    for (const { model, ids } of drawn) if (!model.isDisposed()) model.deltaDecorations(ids, [])
    drawn = marks.flatMap((mark) => {
      const model = modelOf(mark.file)
      return model && mark.to <= model.getLineCount()
        ? [{ mark, model, ids: model.deltaDecorations([], [decorationOf(mark)]) }]
        : []
    })
    drawNotes()
  }
}

const decorationOf = ({ from, to, isExact }: FailureMark): monaco.editor.IModelDeltaDecoration => ({
  range: new monaco.Range(from, 1, to, 1),
  options: {
    isWholeLine: true,
    linesDecorationsClassName: 'faultline-failure-edge',
    className: isExact ? 'faultline-failure-line' : null,
  },
})

/** Monaco has to know a note's height before it draws it, so the text is wrapped here. */
function noteOf({ from, text }: FailureMark, editor: Editor): monaco.editor.IViewZone {
  const columns = Math.max(20, editor.getLayoutInfo().viewportColumn)
  const lines = `\u2193 ${text}`.match(new RegExp(`\\S.{0,${columns - 1}}(?=\\s|$)|\\S{${columns}}`, 'g'))!
  const domNode = document.createElement('div')
  const note = domNode.appendChild(document.createElement('span'))
  note.className = 'faultline-failure-text'
  note.textContent = lines.join('\n')
  editor.applyFontInfo(domNode)
  return { afterLineNumber: from - 1, heightInLines: lines.length, domNode }
}
