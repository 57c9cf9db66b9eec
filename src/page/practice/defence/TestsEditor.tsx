import { useEffect, useEffectEvent, useRef } from 'react'
import { useSettings } from '../../shared/hooks.tsx'
import { useResolvedTheme } from '../../shared/theme.ts'
import { indentOnEnter } from '../../editor/indent-on-enter.ts'
import { EDITOR_OPTIONS, monaco, NO_BRACKET_COLOURS } from '../../editor/monaco.ts'
import { handleTabKey } from '../../editor/tab-key.ts'
import { THEME_NAMES } from '../../editor/themes.ts'

interface Props {
  /** The text to begin with. */
  first: string
  onChange(source: string): void
  onRun(): void
}

/** An editor for one Python file that belongs to no project. */
export default function TestsEditor({ first, onChange, onRun }: Props) {
  const host = useRef<HTMLDivElement>(null)
  const theme = useResolvedTheme()
  const isForScreenReader = useSettings((settings) => settings.screenReader)
  const readFirst = useEffectEvent(() => first)
  const change = useEffectEvent(onChange)
  const run = useEffectEvent(onRun)
  useEffect(() => {
    const text = monaco.editor.createModel(readFirst(), 'python')
    const editor = monaco.editor.create(host.current!, {
      ...EDITOR_OPTIONS,
      model: text,
      ariaLabel: 'Your tests',
      accessibilitySupport: isForScreenReader ? 'on' : 'auto',
      wordWrap: 'on',
      wrappingIndent: 'indent',
      folding: false,
      scrollBeyondLastLine: false,
      // The editor is part of a page that scrolls.
      scrollbar: { ...EDITOR_OPTIONS.scrollbar, alwaysConsumeMouseWheel: false },
    })
    text.updateOptions({ bracketColorizationOptions: NO_BRACKET_COLOURS, tabSize: 4, insertSpaces: true })
    handleTabKey(editor)
    indentOnEnter(editor)
    editor.setPosition(text.getFullModelRange().getEndPosition())
    editor.onDidChangeModelContent(() => change(text.getValue()))
    const keybindings = [monaco.KeyMod.CtrlCmd | monaco.KeyCode.Enter]
    const action = editor.addAction({ id: 'run-tests', label: 'Run on my code', keybindings, run: () => run() })
    return () => {
      action.dispose()
      editor.dispose()
      text.dispose()
    }
  }, [isForScreenReader])
  useEffect(() => monaco.editor.setTheme(THEME_NAMES[theme]), [theme])
  return <div ref={host} className="monaco-component" />
}
