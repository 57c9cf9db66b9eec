import { useEffect, useEffectEvent, useLayoutEffect, useRef, useState } from 'react'
import { annotateLines, type LineNote, type Timeline } from '../../../views/debugger/index.ts'
import { useLessonStores } from '../../lab/index.ts'
import { useResolvedTheme } from '../../shared/theme.ts'
import { showBreakpoints } from '../../editor/breakpoints.ts'
import { EDITOR_OPTIONS, monaco, NO_BRACKET_COLOURS } from '../../editor/monaco.ts'
import { THEME_NAMES } from '../../editor/themes.ts'
import styles from './Debugger.module.css'

/** The file of a step as it was when it ran, with the lines that its call ran and their values. */
export function CodeView(props: { timeline: Timeline; step: number; onCursor(line: number): void }) {
  const { timeline, step } = props
  const { steps, calls, sources } = timeline.recording
  const { call, line } = steps[step]!
  const source = sources[calls[call]!.source]!
  const stores = useLessonStores()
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
      occurrencesHighlight: 'off',
      renderLineHighlight: 'none',
      tabFocusMode: true,
      // Wrapped values would push the code out of view. The rest of a row is in its hover, or to the right.
      wordWrap: 'off',
    })
    showBreakpoints(created, stores, () => path.current)
    created.onDidChangeCursorPosition(
      ({ position, source: by }) => by !== 'api' && by !== 'model' && onCursor(position.lineNumber),
    )
    setEditor(created)
    return () => created.dispose()
  }, [stores])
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

function decorationsOf(timeline: Timeline, at: number, model: monaco.editor.ITextModel) {
  const current = timeline.recording.steps[at]!
  const mark = current.kind === 'raise' ? styles.raised! : styles.current!
  return annotateLines(timeline, at)
    .filter(({ line }) => line >= 1 && line <= model.getLineCount())
    .flatMap((note): monaco.editor.IModelDeltaDecoration[] => {
      const range = new monaco.Range(note.line, 1, note.line, model.getLineMaxColumn(note.line))
      const wholeLine = {
        isWholeLine: true,
        className: note.line === current.line ? mark : null,
        linesDecorationsClassName: styles.ran!,
        hoverMessage: hoverOf(note),
      }
      return [{ range, options: wholeLine }, ...textsAfter(note).map((after) => ({ range, options: { after } }))]
    })
}

/** The outcome comes first, because the end of a long line is out of view. */
function textsAfter({ outcome, values, isDone }: LineNote): monaco.editor.InjectedTextOptions[] {
  const colour = isDone ? styles.value! : styles.laterValue!
  const text = (content: string, inlineClassName: string) => ({
    content: content.replaceAll(/\s/g, '\u00a0'),
    inlineClassName,
    cursorStops: monaco.editor.InjectedTextCursorStops.None,
  })
  return [
    ...(outcome === '' ? [] : [text(`  ${outcome}`, `${colour} ${styles.outcome}`)]),
    ...(values.length === 0 ? [] : [text(`  ${values.join(', ')}`, colour)]),
  ]
}

/** An indented block is code in Markdown, whatever the values contain. */
function hoverOf({ outcome, values }: LineNote): monaco.IMarkdownString | null {
  const rows = [outcome, ...values].filter((row) => row !== '')
  return rows.length === 0 ? null : { value: rows.map((row) => `    ${row.replaceAll(/\s/g, ' ')}`).join('\n') }
}
