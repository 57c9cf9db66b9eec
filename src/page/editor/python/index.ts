import { getFileText } from '../../../contract/files.ts'
import type { LessonStores, Marker } from '../../lab/index.ts'
import type { EditorHandle } from '../editor.ts'
import { monaco, NO_BRACKET_COLOURS } from '../monaco.ts'
import { toMonacoMarker } from './convert.ts'
import { diagnosticsStore } from './diagnostics-store.ts'
import { pathToUri, uriToPath } from './sync-files.ts'
import { startRuff } from './ruff.ts'
import { ERROR, type Diagnostic, type PublishedDiagnostics } from './protocol.ts'
import { LIBRARY_SCHEME, registerProviders, type ModelLocator } from './providers.ts'
import { registerRefactoring } from './refactoring.ts'
import { computeSessionKey, openSession, type Session } from './session.ts'
import { yieldingToCheck } from './when-idle.ts'
import { isHelpful } from './filter-diagnostics.ts'
import { pauseForChecks } from './pause-for-checks.ts'
import { isLowMemoryMode } from '../../lab/memory/stores/low-memory-mode.ts'

/** Adds the help of Pyright and Ruff to the editor. Returns a function that removes it. */
export const startPython = (editor: EditorHandle, stores: LessonStores): (() => void) =>
  isLowMemoryMode()
    ? startBoth(editor, stores, () => {})
    : yieldingToCheck(stores, (onLoaded) => startBoth(editor, stores, onLoaded))

function startBoth(editor: EditorHandle, stores: LessonStores, onLoaded: () => void): () => void {
  const stopRuff = startRuff(editor, stores.workspace)
  let stopPyright = startPyright(editor, stores, onLoaded)
  let isPaused = false
  const restart = () => {
    stopPyright()
    editor.unmark('pyright')
    stopPyright = startPyright(editor, stores, onLoaded)
    isPaused = false
  }
  const pause = () => {
    stopPyright()
    isPaused = true
  }
  const stopPausing = isLowMemoryMode() ? pauseForChecks(stores, { pause, resume: restart }) : null
  let key = computeSessionKey(stores.run.getState().lab)
  const unsubscribe = stores.run.subscribe(({ lab }, before) => {
    // If compose.yaml has a mistake, keep using the last valid lab.
    if (lab === before.lab || lab === null || computeSessionKey(lab) === key) return
    key = computeSessionKey(lab)
    if (!isPaused) restart()
  })
  return () => {
    unsubscribe()
    stopPausing?.()
    stopPyright()
    editor.unmark('pyright')
    stopRuff()
  }
}

/** `onChecked` is called whenever Pyright has checked a file. Until the first time, it is still reading libraries. */
function startPyright(editor: EditorHandle, stores: LessonStores, onChecked: () => void): () => void {
  const closing = new AbortController()
  let stop = () => {}
  const errors = new Map<string, Marker[]>()
  const findings = new Map<string, Diagnostic[]>()
  const published = ({ uri, diagnostics }: PublishedDiagnostics) => {
    const path = uriToPath(uri)
    if (closing.signal.aborted || path === null) return
    onChecked()
    const text = getFileText(stores.workspace.getState().files, path) ?? ''
    const found = diagnostics.filter((one) => isHelpful(one, text))
    findings.set(path, found)
    editor.mark('pyright', path, found.map(toMonacoMarker))
    errors.set(
      path,
      found
        .filter(({ severity }) => severity === ERROR)
        .map((one) => ({ path, line: one.range.start.line + 1, message: toMonacoMarker(one).message })),
    )
    diagnosticsStore.setState({ help: 'ready', errors: [...errors.values()].flat() })
  }
  diagnosticsStore.setState({ help: 'loading' })
  openSession(stores, stores.run.getState().lab, published, closing.signal).then(
    (session) => {
      const places = placesOf(editor, session, findings)
      const providers = [registerProviders, registerRefactoring].flatMap((add) => add(session.connection, places))
      stop = () => {
        for (const one of providers) one.dispose()
        session.close()
      }
      if (closing.signal.aborted) stop()
      else diagnosticsStore.setState({ help: 'ready' })
    },
    (error: unknown) => {
      if (closing.signal.aborted) return
      // The editor also works without this help.
      console.error('The editor could not load its help for Python:', error)
      diagnosticsStore.setState({ help: 'failed' })
    },
  )
  return () => {
    if (closing.signal.aborted) return
    stop()
    closing.abort()
    diagnosticsStore.setState({ help: 'off', errors: [] })
  }
}

/** Opens a library's file in a separate model, which the editor shows read-only. */
function placesOf(editor: EditorHandle, session: Session, findings: ReadonlyMap<string, Diagnostic[]>): ModelLocator {
  const addresses = new Map<string, string>()
  return {
    addressOf: ({ uri }) => addresses.get(uri.toString()) ?? pathToUri(uri.path.slice(1)),
    importableIn: ({ uri }) => session.importableIn(uri.path.slice(1)),
    diagnosticsOf: ({ uri }) => findings.get(uri.path.slice(1)) ?? [],
    async modelAt(address) {
      const path = uriToPath(address)
      if (path !== null) return editor.modelOf(path)
      const file = await session.read(decodeURIComponent(address.replace('file://', '')))
      if (file === null) return null
      const uri = monaco.Uri.from({ scheme: LIBRARY_SCHEME, path: `/${file.name}` })
      addresses.set(uri.toString(), address)
      const model = monaco.editor.getModel(uri) ?? monaco.editor.createModel(file.text, 'python', uri)
      model.updateOptions({ bracketColorizationOptions: NO_BRACKET_COLOURS })
      return model
    },
  }
}
