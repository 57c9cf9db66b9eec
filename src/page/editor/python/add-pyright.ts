import { getFileText } from '../../../contract/files.ts'
import type { LessonStores } from '../../lab/index.ts'
import type { EditorHandle } from '../editor.ts'
import { monaco, NO_BRACKET_COLOURS } from '../monaco.ts'
import type { Connection } from './connection.ts'
import { toMonacoMarker } from './convert.ts'
import { diagnosticsStore } from './diagnostics-store.ts'
import { isHelpful } from './filter-diagnostics.ts'
import { onDemand, type OnDemand } from './on-demand.ts'
import { ERROR, type Diagnostic, type PublishedDiagnostics } from './protocol.ts'
import { LIBRARY_SCHEME, registerProviders, type ModelLocator } from './providers.ts'
import { registerRefactoring } from './refactoring.ts'
import { computeSessionKey, openSession, type Session } from './session.ts'
import { pathToUri, uriToPath } from './sync-files.ts'

/** Lets the editor use Pyright. A request starts it, and so does `lint`, after which it marks the open files. */
export function addPyright(editor: EditorHandle, stores: LessonStores): { lint(): void; dispose(): void } {
  const { run, workspace } = stores
  /** [Y31] They stay when Pyright ends. */
  const findings = new Map<string, Diagnostic[]>()
  const show = (path: string, found: Diagnostic[]) => {
    findings.set(path, found)
    editor.mark('pyright', path, found.map(toMonacoMarker))
    diagnosticsStore.setState({ errors: [...findings].flatMap(errorsOf) })
  }

  let { lab } = run.getState()
  const pyright = onDemand(stores, (signal, onLoaded) => {
    const published = ({ uri, diagnostics }: PublishedDiagnostics) => {
      const path = uriToPath(uri)
      if (signal.aborted || path === null) return
      // Until it has checked a file, Pyright is still reading libraries.
      onLoaded()
      const text = getFileText(workspace.getState().files, path) ?? ''
      show(
        path,
        diagnostics.filter((one) => isHelpful(one, text)),
      )
    }
    return withStatus(openSession(stores, lab, published, signal), signal)
  })

  const unsubscribes = [
    run.subscribe((now) => {
      // If compose.yaml has a mistake, keep using the last valid lab.
      if (now.lab === lab || now.lab === null) return
      const isSame = computeSessionKey(now.lab) === computeSessionKey(lab)
      lab = now.lab
      if (isSame || (diagnosticsStore.getState().help === 'off' && findings.size === 0)) return
      pyright.end()
      void pyright.use()
    }),
    workspace.subscribe(({ open }, before) => {
      if (open === before.open) return
      for (const [path, found] of findings) if (found.length > 0 && !open.includes(path)) show(path, [])
    }),
  ]

  const ask: Connection['ask'] = async (method, params, token) => {
    const starting = pyright.use()
    // [Y32] Without a list of Pyright's, Monaco offers the words of the file.
    if (method === 'textDocument/completion' && pyright.isHeldUp()) return null
    const session = await starting
    return session === null || token?.isCancellationRequested ? null : session.connection.ask(method, params, token)
  }
  const places = placesOf(editor, pyright, findings)
  const providers = [registerProviders, registerRefactoring].flatMap((add) => add(ask, places))
  return {
    lint: () => void pyright.use(),
    dispose() {
      for (const unsubscribe of unsubscribes) unsubscribe()
      for (const one of providers) one.dispose()
      pyright.dispose()
      editor.unmark('pyright')
      diagnosticsStore.setState({ errors: [] })
    },
  }
}

const errorsOf = ([path, found]: [string, Diagnostic[]]) =>
  found
    .filter(({ severity }) => severity === ERROR)
    .map((one) => ({ path, line: one.range.start.line + 1, message: toMonacoMarker(one).message }))

/** Tells the page how far a session is. */
async function withStatus(opening: Promise<Session>, signal: AbortSignal): Promise<Session> {
  diagnosticsStore.setState({ help: 'loading' })
  signal.addEventListener('abort', () => diagnosticsStore.setState({ help: 'off' }))
  try {
    const session = await opening
    signal.throwIfAborted()
    diagnosticsStore.setState({ help: 'ready' })
    return session
  } catch (error) {
    if (!signal.aborted) {
      // The editor also works without this help.
      console.error('The editor could not load Python language support:', error)
      diagnosticsStore.setState({ help: 'failed' })
    }
    throw error
  }
}

/** Opens a library's file in a separate model, which the editor shows read-only. */
function placesOf(
  editor: EditorHandle,
  pyright: OnDemand<Session>,
  findings: ReadonlyMap<string, Diagnostic[]>,
): ModelLocator {
  const addresses = new Map<string, string>()
  return {
    addressOf: ({ uri }) => addresses.get(uri.toString()) ?? pathToUri(uri.path.slice(1)),
    importableIn: async ({ uri }) => (await pyright.use())?.importableIn(uri.path.slice(1)) ?? [],
    diagnosticsOf: ({ uri }) => findings.get(uri.path.slice(1)) ?? [],
    async modelAt(address) {
      const path = uriToPath(address)
      if (path !== null) return editor.modelOf(path)
      const file = await (await pyright.use())?.read(decodeURIComponent(address.replace('file://', '')))
      if (!file) return null
      const uri = monaco.Uri.from({ scheme: LIBRARY_SCHEME, path: `/${file.name}` })
      addresses.set(uri.toString(), address)
      const model = monaco.editor.getModel(uri) ?? monaco.editor.createModel(file.text, 'python', uri)
      model.updateOptions({ bracketColorizationOptions: NO_BRACKET_COLOURS })
      return model
    },
  }
}
