import { BrowserMessageReader, BrowserMessageWriter, createMessageConnection } from 'vscode-jsonrpc/browser'
import type { Lab } from '../../../contract/lab.ts'
import type { LessonStores } from '../../lab/index.ts'
import { connect, type Connection } from './connection.ts'
import { editorFolder } from './editor-folder.ts'
import { followWorkspace, collectPythonSources } from './sync-files.ts'
import { projectNames, type Importable } from './importable.ts'
import { initialize } from './initialize.ts'
import type { PublishedDiagnostics } from './protocol.ts'
import type { LibraryText } from './pyright.ts'
import type { FromServer, ToServer } from './server.worker.ts'
import { buildPyrightConfig, importRoots, PROJECT } from './settings.ts'

/** How long (ms) after its last findings Pyright counts as having read the libraries. */
const SETTLED_MS = 1000

export interface Session {
  connection: Connection
  /** Reads a library's file, by Pyright's path for it. */
  read(path: string): Promise<LibraryText | null>
  /** Lists what a file of the workspace can import, its own service's names first. */
  importableIn(path: string): Importable[]
}

/** Starts Pyright with the workspace's files, and keeps them up to date. `signal` ends it, even while it loads. */
export async function openSession(
  { workspace }: LessonStores,
  lab: Lab | null,
  published: (found: PublishedDiagnostics) => void,
  signal: AbortSignal,
): Promise<Session> {
  const folder = await editorFolder()
  signal.throwIfAborted()
  const worker = new Worker(new URL('./server.worker.ts', import.meta.url), { type: 'module', name: 'pyright' })
  signal.addEventListener('abort', () => {
    worker.terminate()
    void new Worker(new URL('./release-memory.worker.ts', import.meta.url), { type: 'module', name: 'release memory' })
  })
  const post = (message: ToServer, ...ports: MessagePort[]) => worker.postMessage(message, ports)
  const { port1, port2 } = new MessageChannel()
  const started = new Promise<Importable[]>((resolve, reject) => {
    worker.onmessage = ({ data }: MessageEvent<FromServer>) =>
      data.kind === 'started' ? resolve(data.importable) : reject(new Error(data.reason))
    worker.onerror = (event) => reject(new Error(event.message))
  })
  const files = Object.fromEntries(
    Object.entries(collectPythonSources(workspace)).map(([path, text]) => [`${PROJECT}/${path}`, text]),
  )
  files[`${PROJECT}/pyrightconfig.json`] = buildPyrightConfig(importRoots(lab))
  post({ kind: 'start', port: port2, folder, files, added: Object.values(lab?.packages ?? {}) }, port2)
  // Reading the libraries leaves as much garbage as Pyright needs memory. Collecting it is too slow to be repeated.
  const collectSoon = onceAfterPause(SETTLED_MS, () => post({ kind: 'collect' }))
  const server = createMessageConnection(new BrowserMessageReader(port1), new BrowserMessageWriter(port1))
  const connection = connect(server, initialize.answer, (method, params) => {
    if (method !== 'textDocument/publishDiagnostics') return
    published(params as PublishedDiagnostics)
    collectSoon()
  })
  signal.addEventListener('abort', () => {
    connection.close()
    // If the worker ends before it has taken its port, this one stays open, and keeps the whole lesson in memory.
    port1.close()
  })
  try {
    await started
    await initialize.with(connection)
    signal.throwIfAborted()
  } catch (error) {
    worker.terminate()
    throw error
  }
  const unfollow = followWorkspace(workspace, connection, (changes) => post({ kind: 'write', changes }))
  signal.addEventListener('abort', unfollow)
  const ofLibraries = await started
  return {
    connection,
    importableIn: (path) => [...projectNames(path, collectPythonSources(workspace), importRoots(lab)), ...ofLibraries],
    read: (path) =>
      new Promise((resolve) => {
        const { port1: answer, port2: reply } = new MessageChannel()
        answer.onmessage = ({ data }: MessageEvent<LibraryText | null>) => {
          answer.close()
          resolve(data)
        }
        post({ kind: 'read', path, reply }, reply)
      }),
  }
}

/** Returns a function whose calls postpone `action`, which happens only once. */
function onceAfterPause(ms: number, action: () => void): () => void {
  let timer: number | null = 0
  return () => {
    if (timer === null) return
    clearTimeout(timer)
    timer = window.setTimeout(() => {
      timer = null
      action()
    }, ms)
  }
}

/** Identifies the lab properties on which a session depends. If they change, a new session is needed. */
export const computeSessionKey = (lab: Lab | null): string =>
  JSON.stringify([importRoots(lab), Object.keys(lab?.packages ?? {})])
