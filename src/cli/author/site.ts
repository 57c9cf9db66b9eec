import { readFileSync } from 'node:fs'
import type { IncomingMessage, ServerResponse } from 'node:http'
import path from 'node:path'
import { getMimeType } from 'hono/utils/mime'
import { percentDecode } from '../../lib/percent-decode.ts'
import { isOwnHostName } from '../../runtime/host/access-control.ts'
import type { SiteCourse } from '../../publish/site/course.ts'
import { pageFiles } from '../../publish/site/page.ts'

/** Serves a course from memory. All other files of its site come from the page in `folder`. */
export class LiveSite {
  readonly #folder: string
  /**
   * Files are never removed, because an open page may still ask for older ones. Each version of a lesson has file names
   * of its own.
   */
  readonly #files = new Map<string, string | Uint8Array>()

  constructor(folder: string) {
    this.#folder = folder
  }

  show({ look, inPage, files }: SiteCourse): void {
    const read = (name: string): string => readFileSync(path.join(this.#folder, name), 'utf8')
    for (const [name, content] of [...files, ...pageFiles(read, { look, inPage, added: [...files.keys()] })])
      this.#files.set(name, content)
  }

  /** Returns whether the request was for this site. */
  answer(request: IncomingMessage, response: ServerResponse): boolean {
    const name = percentDecode((request.url ?? '').split('?')[0]!.slice(1)) || 'index.html'
    if (!isOwnHostName(request))
      response.writeHead(403, { 'content-type': 'text/plain' }).end('This server only accepts requests to localhost.\n')
    else if (this.#files.has(name)) send(response, name, this.#files.get(name)!)
    else return false
    return true
  }
}

function send(response: ServerResponse, name: string, content: string | Uint8Array): void {
  response
    .writeHead(200, {
      'content-type': getMimeType(name) ?? 'application/octet-stream',
      'cache-control': 'no-store',
      'x-content-type-options': 'nosniff',
    })
    .end(content)
}
