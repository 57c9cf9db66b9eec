import type { LineRange } from '../../../contract/location.ts'
import { monaco } from './monaco.ts'
import './failure-marks.css'

/** `isExact`: the range is the lines at fault, and not a whole function. `text` follows its first line. */
export interface FailureMark extends LineRange {
  isExact: boolean
  text: string
}

/** [U81] Returns a function that marks a failure's places in their files, and removes the earlier marks. */
export function createFailureMarks(
  modelOf: (path: string) => monaco.editor.ITextModel | null,
): (marks: readonly FailureMark[]) => void {
  let drawn: { model: monaco.editor.ITextModel; ids: string[] }[] = []
  return (marks) => {
    for (const { model, ids } of drawn) if (!model.isDisposed()) model.deltaDecorations(ids, [])
    drawn = marks.flatMap((mark) => {
      const model = modelOf(mark.file)
      return model && mark.to <= model.getLineCount()
        ? [{ model, ids: model.deltaDecorations([], decorationsOf(mark, model)) }]
        : []
    })
  }
}

function decorationsOf(
  { from, to, isExact, text }: FailureMark,
  model: monaco.editor.ITextModel,
): monaco.editor.IModelDeltaDecoration[] {
  const end = model.getLineMaxColumn(from)
  return [
    {
      range: new monaco.Range(from, 1, to, 1),
      options: {
        isWholeLine: true,
        linesDecorationsClassName: 'faultline-failure-edge',
        className: isExact ? 'faultline-failure-line' : null,
      },
    },
    {
      range: new monaco.Range(from, end, from, end),
      options: {
        showIfCollapsed: true,
        after: {
          content: `   ${text}`,
          inlineClassName: 'faultline-failure-text',
          inlineClassNameAffectsLetterSpacing: true,
          cursorStops: monaco.editor.InjectedTextCursorStops.None,
        },
      },
    },
  ]
}
