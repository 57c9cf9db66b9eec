import { editorFiles } from './editor-files.ts'
import { Libraries } from './libraries.ts'
import { startPyright, type Changes, type Pyright, type PyrightModule } from './pyright.ts'

/** Messages to the worker about files. Requests to Pyright go over the port. */
export type ToServer =
  /** `at`: the address of the folder with Pyright and the sources. `added`: archives of further packages. */
  | { kind: 'start'; port: MessagePort; at: string; files: Record<string, string>; added: readonly Uint8Array[] }
  | { kind: 'write'; changes: Changes }
  | { kind: 'read'; path: string; reply: MessagePort }
export type FromServer = { kind: 'started' } | { kind: 'failed'; reason: string }

let pyright: Pyright | null = null

self.onmessage = ({ data }: MessageEvent<ToServer>) => {
  if (data.kind === 'start')
    start(data).then(
      () => post({ kind: 'started' }),
      (error: unknown) => post({ kind: 'failed', reason: String(error) }),
    )
  else if (data.kind === 'write') pyright?.write(data.changes)
  else data.reply.postMessage(pyright?.read(data.path) ?? null)
}

const post = (message: FromServer) => self.postMessage(message)

async function start({ port, at, files, added }: Extract<ToServer, { kind: 'start' }>): Promise<void> {
  const [module, [sources, ...more]] = await Promise.all([loadPyright(at), editorFiles(at, '.zip')])
  pyright = startPyright(module, port, new Libraries(sources!, [...more, ...added]), files)
}

/** A package for a learning platform has the script compressed, and a site as it is. */
async function loadPyright(at: string): Promise<PyrightModule> {
  const [code] = await editorFiles(at, '.js')
  const address = code ? URL.createObjectURL(new Blob([code], { type: 'text/javascript' })) : `${at}pyright.js`
  return import(/* @vite-ignore */ address) as Promise<PyrightModule>
}
