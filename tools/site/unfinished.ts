import type { ServeOptions } from '../../src/publish/site/serve.ts'
import { staticFiles } from '../../src/publish/site/static-files.ts'

/**
 * Lets a server run before its site is finished. `folders` names those that are still being made, each with its
 * completion. A request for one of their files waits for that, so it never gets a missing, half-written or old file.
 */
export function waitingFor(
  roots: readonly string[],
  folders: Record<string, () => Promise<void>>,
): NonNullable<ServeOptions['before']> {
  const files = staticFiles(roots)
  return (request, response) => {
    const folder = Object.keys(folders).find((name) => request.url?.startsWith(`/${name}/`))
    if (folder === undefined) return false
    folders[folder]!().then(
      () => files(request, response),
      () =>
        response
          .writeHead(503, { 'content-type': 'text/plain; charset=utf-8', 'cache-control': 'no-store' })
          .end('Set-up failed before it had made this file. The terminal of `npm start` says why.\n'),
    )
    return true
  }
}
