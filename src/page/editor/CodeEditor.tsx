import { Suspense, useEffect, useRef, useState, type PointerEvent } from 'react'
import { flushSync } from 'react-dom'
import { getFileText } from '../../contract/files.ts'
import { useAppStores, useSettings } from '../shared/hooks.tsx'
import { useLessonStores, useUi, useWorkspace } from '../lab/index.ts'
import { Button, classes, EmptyState, Kbd } from '../design/index.ts'
import { bufferTyping, takeTyping } from '../shared/early-input.ts'
import { whenIdle } from '../shared/idle.ts'
import { useResolvedTheme } from '../shared/theme.ts'
import { describeBinary } from './binary.ts'
import type { EditorHandle } from './editor.ts'
import { loadEditor } from './load.ts'
import { useDiagnostics } from './python/diagnostics-store.ts'
import { usePython } from './python/use-python.ts'
import { lazyOptional } from '../design/lazy.tsx'
import { useIsPhone } from '../shared/use-media-query.ts'
import type { EditorApp } from './stores/ports.ts'
import styles from './CodeEditor.module.css'

const Markers = lazyOptional(() => import('./Markers.tsx'), 'The problem markers')

/** An editor that is mounted again must not jump to a place that it has already shown. */
const revealed = new WeakSet<object>()

/** The editor. Until Monaco has loaded, shows the file as plain text, in the same place and font. */
export function CodeEditor({ onMounted }: { onMounted?(handle: EditorHandle | null): void }) {
  const stores = useLessonStores()
  const { composeCompletions, settings } = useAppStores<EditorApp>()
  const host = useRef<HTMLDivElement>(null)
  const theme = useResolvedTheme()
  const reveal = useUi((ui) => ui.reveal)
  const isSplit = useUi((ui) => ui.beside !== '')
  const isPhone = useIsPhone()
  const wraps = useSettings((state) => state.wraps) || isSplit || isPhone
  /** The offset at which the learner clicked before the editor had loaded. */
  const begun = useRef(0)
  const [handle, setHandle] = useState<EditorHandle | null>(null)
  /** The library file that is shown instead of the learner's. */
  const [library, setLibrary] = useState('')
  const [failed, setFailed] = useState(false)
  const [attempt, setAttempt] = useState(0)
  const active = useWorkspace((workspace) => workspace.active)
  const binary = useWorkspace((workspace) => {
    const file = workspace.files[workspace.active]
    return typeof file === 'object' ? file : null
  })

  useEffect(() => {
    let gone = false
    let mounted: EditorHandle | null = null
    const load = () =>
      void loadEditor().then(
        ({ mountEditor }) => {
          if (gone || host.current === null) return
          const now = document.documentElement.dataset.theme === 'dark' ? 'dark' : 'light'
          mounted = mountEditor(host.current, stores, {
            theme: now,
            settings,
            composeCompletions,
            onLibrary: setLibrary,
          })
          // Updates immediately: a later click on the plain text would collect typing that nothing receives.
          flushSync(() => setHandle(mounted))
          const typed = takeTyping('code')
          if (typed !== null) mounted.write(begun.current, typed)
        },
        () => {
          if (!gone) setFailed(true)
        },
      )
    // Let the text and buttons load first.
    const cancel = whenIdle(load, 500)
    return () => {
      gone = true
      cancel()
      mounted?.dispose()
      setHandle(null)
    }
  }, [stores, settings, composeCompletions, attempt])

  usePython(handle)
  useEffect(() => onMounted?.(handle), [handle, onMounted])
  const help = useDiagnostics(({ help }) => help)
  useEffect(() => handle?.setTheme(theme), [handle, theme])
  useEffect(() => handle?.setWraps(wraps || active.endsWith('.md')), [handle, wraps, active])
  useEffect(() => {
    if (reveal === null || handle === null || revealed.has(reveal)) return
    revealed.add(reveal)
    if (reveal.isQuiet) handle.scrollTo(reveal.path, reveal.line)
    else handle.reveal(reveal.path, reveal.line, reveal.range)
  }, [handle, reveal])

  if (failed) {
    return (
      <EmptyState
        tone="failed"
        title="The editor did not load"
        action={
          <Button
            onPress={() => {
              setFailed(false)
              setAttempt(attempt + 1)
            }}
          >
            Try again
          </Button>
        }
      >
        Check your connection to this site. Run and Check still work without the editor.
      </EmptyState>
    )
  }
  return (
    <div className={styles.frame} data-python={help}>
      <Suspense>{handle !== null && <Markers editor={handle} />}</Suspense>
      {library !== '' && (
        <div className={styles.library} role="status">
          <span>
            <strong>{library}</strong> is a library file and is read-only.
          </span>
          <Button size="sm" onPress={() => handle?.leaveLibrary()}>
            Back <Kbd keys="Alt+←" />
          </Button>
        </div>
      )}
      {handle === null && (
        <PlainText
          onBegin={(offset) => {
            begun.current = offset
            bufferTyping('code')
          }}
        />
      )}
      {binary !== null && (
        <EmptyState title={`This is ${describeBinary(binary)}`}>
          This file cannot be shown as text. Your services get it unchanged.
        </EmptyState>
      )}
      {active === '' && (
        <EmptyState title="No file is open">Choose a file in the tree, or press Ctrl+K and type its name.</EmptyState>
      )}
      {/* Menus of the editor open beside it, and take their colours from a parent with this class. */}
      <div
        ref={host}
        className={classes(styles.host, library !== '' && styles.below, 'monaco-component')}
        data-testid="editor"
        hidden={active === '' || binary !== null}
      />
    </div>
  )
}

function PlainText({ onBegin }: { onBegin(offset: number): void }) {
  const text = useWorkspace((workspace) => getFileText(workspace.files, workspace.active)) ?? ''
  const begin = ({ clientX, clientY }: PointerEvent) =>
    onBegin(document.caretPositionFromPoint?.(clientX, clientY)?.offset ?? 0)
  return (
    <div className={styles.plain} aria-hidden="true">
      <div className={styles.numbers}>
        {text.split('\n').map((_, i) => (
          <div key={i}>{i + 1}</div>
        ))}
      </div>
      <pre className={styles.text} onPointerDown={begin}>
        {text}
      </pre>
    </div>
  )
}
