import { selectTextFiles } from '../../../contract/files.ts'
import { withoutBom } from '../../../lib/without-bom.ts'
import type { LessonStores } from '../../lab/index.ts'
import type { Connection } from './connection.ts'
import type { Changes } from './pyright.ts'
import { PROJECT } from './settings.ts'

type Workspace = LessonStores['workspace']

export const isPython = (path: string): boolean => /\.pyi?$/.test(path)

export const pathToUri = (path: string): string => `file://${encodeURI(`${PROJECT}/${path}`)}`
/** Converts an address to a path of the workspace; null for a library's file. */
export function uriToPath(address: string): string | null {
  const path = decodeURIComponent(address.replace('file://', ''))
  return path.startsWith(`${PROJECT}/`) ? path.slice(PROJECT.length + 1) : null
}

/** Returns the Python files without byte order marks, which Pyright would count as a character of the first line. */
export const collectPythonSources = (workspace: Workspace): Record<string, string> =>
  Object.fromEntries(
    Object.entries(selectTextFiles(workspace.getState().files))
      .filter(([path]) => isPython(path))
      .map(([path, text]) => [path, withoutBom(text)]),
  )

/**
 * Keeps Pyright's copy of the workspace up to date. Files with an open tab are sent as documents on every keystroke,
 * the others as files.
 */
export function followWorkspace(
  workspace: Workspace,
  connection: Connection,
  write: (changes: Changes) => void,
): () => void {
  /** The files as Pyright last received them. */
  const written = collectPythonSources(workspace)
  const documents = new Map<string, { version: number; text: string }>()

  const sync = () => {
    const texts = collectPythonSources(workspace)
    const open = workspace.getState().open.filter((path) => texts[path] !== undefined)
    const changes: Changes = {}
    for (const path of Object.keys({ ...written, ...texts })) {
      const text = texts[path]
      // While a document is open, Pyright uses its text and ignores the file.
      if (text === written[path] || (open.includes(path) && written[path] !== undefined)) continue
      changes[`${PROJECT}/${path}`] = text ?? null
      if (text === undefined) delete written[path]
      else written[path] = text
    }
    if (Object.keys(changes).length > 0) write(changes)
    for (const path of documents.keys()) if (!open.includes(path)) close(path)
    for (const path of open) show(path, texts[path]!)
  }

  const close = (path: string) => {
    documents.delete(path)
    connection.tell('textDocument/didClose', { textDocument: { uri: pathToUri(path) } })
  }

  const show = (path: string, text: string) => {
    const known = documents.get(path)
    if (known?.text === text) return
    const version = (known?.version ?? 0) + 1
    documents.set(path, { version, text })
    const uri = pathToUri(path)
    if (known === undefined)
      connection.tell('textDocument/didOpen', { textDocument: { uri, languageId: 'python', version, text } })
    else connection.tell('textDocument/didChange', { textDocument: { uri, version }, contentChanges: [{ text }] })
  }

  sync()
  return workspace.subscribe((now, before) => {
    if (now.files !== before.files || now.open !== before.open) sync()
  })
}
