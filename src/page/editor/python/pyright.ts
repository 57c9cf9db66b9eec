import type { Libraries, MountedFolder } from './libraries.ts'

/** The exports of pyright.js, which set-up builds: a server that speaks the Language Server Protocol over a port. */
export interface PyrightModule {
  startServer(port: MessagePort): Server
}

/** The parts of Pyright's server that are used here. */
interface Server {
  serverOptions: { serviceProvider: { fs(): ServerFiles } }
  workspaceFactory: { items(): { service: { invalidateAndForceReanalysis(reason: number): void } }[] }
  createBackgroundAnalysis(): undefined
}
interface ServerFiles {
  mkdirpSync(path: string): void
  mountSync(source: string, target: string, files: MountedFolder): void
  apply(files: Record<string, string>): void
  rimrafSync(path: string): void
  readFileSync(uri: unknown, encoding?: string | null): Uint8Array | string
}

/** Files by absolute path; null if deleted. */
export type Changes = Record<string, string | null>
export interface LibraryText {
  name: string
  text: string
}

export interface Pyright {
  /** Updates files that have no open document. */
  write(changes: Changes): void
  /** Reads a library's file, by Pyright's path for it. */
  read(path: string): LibraryText
}

const SITE_PACKAGES = '/env/lib/python3.14/site-packages'

export function startPyright(
  { startServer }: PyrightModule,
  port: MessagePort,
  libraries: Libraries,
  files: Record<string, string>,
): Pyright {
  const server = startServer(port)
  // A background analysis would start a second worker that reads all files again.
  server.createBackgroundAnalysis = () => undefined
  const own = server.serverOptions.serviceProvider.fs()
  own.mkdirpSync(SITE_PACKAGES.slice(0, SITE_PACKAGES.lastIndexOf('/')))
  own.mountSync('/site-packages', SITE_PACKAGES, libraries)
  own.mountSync('/typeshed', '/typeshed', libraries)
  own.apply(files)
  decodeFast(own)
  return {
    write(changes) {
      for (const [path, text] of Object.entries(changes)) {
        if (text === null) own.rimrafSync(path)
        else own.apply({ [path]: text })
      }
      for (const { service } of server.workspaceFactory.items()) service.invalidateAndForceReanalysis(0)
    },
    read(path) {
      const place = path.replace(SITE_PACKAGES, '/site-packages')
      return { name: libraries.nameOf(place), text: new TextDecoder().decode(libraries.readFileSync(place)) }
    },
  }
}

/** Replaces Pyright's text decoder, a slow JavaScript substitute for Node's. */
function decodeFast(files: ServerFiles): void {
  const read = files.readFileSync.bind(files)
  const decoder = new TextDecoder()
  files.readFileSync = (uri, encoding) => {
    const bytes = read(uri)
    return encoding && typeof bytes !== 'string' ? decoder.decode(bytes) : bytes
  }
}
