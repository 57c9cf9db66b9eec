import { useEffect, useRef } from 'react'
import { useSettings } from '../shared/hooks.tsx'
import { classes } from '../design/index.ts'
import { useResolvedTheme } from '../shared/theme.ts'
import { detectLanguage } from './languages.ts'
import { EDITOR_OPTIONS, monaco, NO_BRACKET_COLOURS } from './monaco.ts'
import { THEME_NAMES } from './themes.ts'
import styles from './DiffView.module.css'

interface DiffViewProps {
  path: string
  before: string
  after: string
  /** The names of the two versions. */
  labels: readonly [string, string]
  /** Folds away unchanged lines and wraps long ones, so that the whole change is in view. */
  isBrief?: boolean
  /** The line of `after` at which it opens; by default, the first that differs. */
  line?: number
}

/** Up to this width (px), the versions are interleaved. DiffView.module.css has the same number. */
const NARROW = 800

/** Shows two versions of a file, side by side or interleaved if there is little room. Read-only. */
export default function DiffView({
  path,
  before,
  after,
  labels: [beforeLabel, afterLabel],
  isBrief = false,
  line,
}: DiffViewProps) {
  const host = useRef<HTMLDivElement>(null)
  const theme = useResolvedTheme()

  const isForScreenReader = useSettings((settings) => settings.screenReader)
  useEffect(() => {
    if (host.current === null) return
    const language = detectLanguage(path)
    const original = monaco.editor.createModel(before, language)
    const modified = monaco.editor.createModel(after, language)
    for (const model of [original, modified]) model.updateOptions({ bracketColorizationOptions: NO_BRACKET_COLOURS })
    const labels: monaco.editor.IDiffEditorConstructionOptions = {
      originalAriaLabel: beforeLabel,
      modifiedAriaLabel: afterLabel,
    }
    const editor = monaco.editor.createDiffEditor(host.current, {
      ...EDITOR_OPTIONS,
      readOnly: true,
      accessibilitySupport: isForScreenReader ? 'on' : 'auto',
      renderOverviewRuler: false,
      useInlineViewWhenSpaceIsLimited: true,
      renderSideBySideInlineBreakpoint: NARROW,
      // The labels stay above their halves.
      enableSplitViewResizing: false,
      // In Python and YAML, indentation has a meaning.
      ignoreTrimWhitespace: false,
      ...(isBrief && { hideUnchangedRegions: { enabled: true, contextLineCount: 2 }, diffWordWrap: 'on' }),
      ...labels,
    })
    const comparison = editor.createViewModel({ original, modified })
    editor.setModel(comparison)
    const compared = editor.onDidUpdateDiff(() => {
      compared.dispose()
      if (line === undefined) editor.revealFirstDiff()
      else editor.revealLineInCenter(line, monaco.editor.ScrollType.Immediate)
      // Monaco forgets the two labels when it chooses between the layouts.
      editor.updateOptions(labels)
    })
    return () => {
      compared.dispose()
      editor.dispose()
      // The editor would cancel a running comparison only later, when it has already failed for lack of its models.
      comparison.dispose()
      original.dispose()
      modified.dispose()
    }
  }, [path, before, after, beforeLabel, afterLabel, isBrief, line, isForScreenReader])
  useEffect(() => monaco.editor.setTheme(THEME_NAMES[theme]), [theme])

  return (
    <div className={styles.diff}>
      <div className={styles.labels}>
        <p>
          <span className={styles.removed}>−</span> {beforeLabel}
        </p>
        <p>
          <span className={styles.added}>+</span> {afterLabel}
        </p>
      </div>
      <div className={styles.frame}>
        <div ref={host} className={classes(styles.host, 'monaco-component')} />
      </div>
    </div>
  )
}
