import { collectGarbage } from '../../../lib/collect-garbage.ts'
import { editorFiles, type EditorFolder } from './editor-files.ts'
import { libraryNames, type Importable } from './importable.ts'
import { Libraries } from './libraries.ts'
import { startPyright, type Changes, type Pyright, type PyrightModule } from './pyright.ts'

/** Messages to the worker about files. Requests to Pyright go over the port. */
export type ToServer =
  /** `folder` has Pyright and the sources. `added`: archives of further packages. */
  | {
      kind: 'start'
      port: MessagePort
      folder: EditorFolder
      files: Record<string, string>
      added: readonly Uint8Array[]
    }
  | { kind: 'write'; changes: Changes }
  | { kind: 'collect' }
  | { kind: 'read'; path: string; reply: MessagePort }
export type FromServer = { kind: 'started'; importable: Importable[] } | { kind: 'failed'; reason: string }

let pyright: Pyright | null = null

self.onmessage = ({ data }: MessageEvent<ToServer>) => {
  if (data.kind === 'start')
    start(data).then(
      (importable) => post({ kind: 'started', importable }),
      (error: unknown) => post({ kind: 'failed', reason: String(error) }),
    )
  else if (data.kind === 'write') pyright?.write(data.changes)
  else if (data.kind === 'collect') collectGarbage()
  else data.reply.postMessage(pyright?.read(data.path) ?? null)
}

const post = (message: FromServer) => self.postMessage(message)

async function start({ port, folder, files, added }: Extract<ToServer, { kind: 'start' }>): Promise<Importable[]> {
  const [module, [sources, ...more]] = await Promise.all([loadPyright(folder), editorFiles(folder, '.zip')])
  const libraries = new Libraries(sources!, [...more, ...added])
  // The download has left several copies of each file.
  collectGarbage()
  pyright = startPyright(module, port, libraries, files)
  return libraryNames(libraries)
}

async function loadPyright(folder: EditorFolder): Promise<PyrightModule> {
  const [code] = await editorFiles(folder, '.js')
  const address = URL.createObjectURL(new Blob([code!], { type: 'text/javascript' }))
  return (import(/* @vite-ignore */ address) as Promise<PyrightModule>).finally(() => URL.revokeObjectURL(address))
}
