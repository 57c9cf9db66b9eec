import { useEffect, useEffectEvent, useLayoutEffect, useRef, useState } from 'react'
import { describeStepEffect, type Timeline } from '../../../views/debugger/index.ts'
import { useLessonStores } from '../../stores/index.ts'
import { useResolvedTheme } from '../common/theme.ts'
import { showBreakpoints } from '../editor/breakpoints.ts'
import { EDITOR_OPTIONS, monaco, NO_BRACKET_COLOURS } from '../editor/monaco.ts'
import { THEME_NAMES } from '../editor/themes.ts'
import styles from './Debugger.module.css'

/** The most characters of the values beside a line. */
const MAX_INLINE_VALUES_LENGTH = 120

/** The file of a step as it was when it ran, with the lines that its call ran and their values. */
export function CodeView(props: { timeline: Timeline; step: number; onCursor(line: number): void }) {
  const { timeline, step } = props
  const { steps, calls, sources } = timeline.recording
  const { call, line } = steps[step]!
  const source = sources[calls[call]!.source]!
  const { ui } = useLessonStores()
  const theme = useResolvedTheme()
  const host = useRef<HTMLDivElement>(null)
  const path = useRef<string>(undefined)
  const [editor, setEditor] = useState<monaco.editor.IStandaloneCodeEditor | null>(null)
  const onCursor = useEffectEvent(props.onCursor)

  useEffect(() => monaco.editor.setTheme(THEME_NAMES[theme]), [theme])
  useLayoutEffect(() => {
    const created = monaco.editor.create(host.current!, {
      ...EDITOR_OPTIONS,
      model: null,
      ariaLabel: 'The code that ran',
      readOnly: true,
      readOnlyMessage: { value: 'This is the code as it ran. Choose “Edit this line” above to change it.' },
      folding: false,
      hover: { enabled: 'off' },
      occurrencesHighlight: 'off',
      renderLineHighlight: 'none',
      tabFocusMode: true,
      wordWrap: 'on',
      wrappingIndent: 'deepIndent',
    })
    showBreakpoints(created, ui, () => path.current)
    created.onDidChangeCursorPosition(
      ({ position, source: by }) => by !== 'api' && by !== 'model' && onCursor(position.lineNumber),
    )
    setEditor(created)
    return () => created.dispose()
  }, [ui])
  useLayoutEffect(() => {
    if (editor === null) return
    const model = monaco.editor.createModel(source.text, 'python')
    model.updateOptions({ bracketColorizationOptions: NO_BRACKET_COLOURS })
    const isFirst = path.current === undefined
    path.current = source.path
    editor.setModel(model)
    if (isFirst) editor.focus()
    return () => model.dispose()
  }, [editor, source])
  useLayoutEffect(() => {
    const model = editor?.getModel()
    if (!editor || !model) return
    const marks = editor.createDecorationsCollection(decorationsOf(timeline, step, model))
    editor.setPosition({ lineNumber: line, column: 1 })
    editor.revealLinesInCenterIfOutsideViewport(Math.max(1, line - 2), line + 2, monaco.editor.ScrollType.Immediate)
    return () => marks.clear()
  }, [editor, timeline, step, line])
  return <div ref={host} className={`${styles.code} monaco-component`} data-testid="debug-code" />
}

/** A line shows the values of its latest run up to the step. One that has yet to run shows those of its first, paler. */
function decorationsOf(timeline: Timeline, at: number, model: monaco.editor.ITextModel) {
  const { recording } = timeline
  const byLine = Map.groupBy(timeline.frameOf(at).steps, (step) => recording.steps[step]!.line)
  const current = recording.steps[at]!
  return [...byLine].flatMap(([line, runs]): monaco.editor.IModelDeltaDecoration[] => {
    if (line < 1 || line > model.getLineCount()) return []
    const step = runs.findLast((one) => one <= at) ?? runs[0]!
    const next = runs[runs.indexOf(step) + 1]
    const outcome = next !== undefined && recording.steps[next]!.result !== undefined ? next : step
    const effect = describeStepEffect(recording, step) || describeStepEffect(recording, outcome)
    const isDone = step < at || (step === at && current.kind !== 'line')
    const mark = current.kind === 'raise' ? styles.raised : styles.current
    return [
      {
        range: new monaco.Range(line, 1, line, model.getLineMaxColumn(line)),
        options: {
          isWholeLine: true,
          className: line === current.line ? mark! : null,
          linesDecorationsClassName: styles.ran!,
          after:
            effect === ''
              ? null
              : {
                  content:
                    `  ${effect.length > MAX_INLINE_VALUES_LENGTH ? `${effect.slice(0, MAX_INLINE_VALUES_LENGTH)}…` : effect}`.replaceAll(
                      /\s/g,
                      ' ',
                    ),
                  inlineClassName: isDone ? styles.value! : styles.laterValue!,
                  cursorStops: monaco.editor.InjectedTextCursorStops.None,
                },
        },
      },
    ]
  })
}
