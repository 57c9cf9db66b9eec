import { readFileSync } from 'node:fs'
import type { IncomingMessage, ServerResponse } from 'node:http'
import path from 'node:path'
import { getMimeType } from 'hono/utils/mime'
import { isOwnHostName } from '../../runtime/host/access-control.ts'
import type { SiteCourse } from '../../publish/site/course.ts'
import { pageFiles } from '../../publish/site/page.ts'
import { authorPage } from './page.ts'
import type { AuthorState } from './state.ts'

/** Serves the author's page and the current course. All other files come from the page in `folder`. */
export class AuthorServer {
  readonly #folder: string
  readonly #listening = new Set<ServerResponse>()
  #state: AuthorState
  /**
   * Files are never removed, because an open page may still ask for older ones. Each version of a lesson has file names
   * of its own.
   */
  readonly #files = new Map<string, string | Uint8Array>()

  constructor(folder: string, state: AuthorState) {
    this.#folder = folder
    this.#state = state
  }

  show(state: AuthorState, course: SiteCourse | null): void {
    this.#state = state
    if (course) {
      const { look, inPage, files } = course
      const read = (name: string): string => readFileSync(path.join(this.#folder, name), 'utf8')
      for (const [name, content] of [...files, ...pageFiles(read, { look, inPage, added: [...files.keys()] })])
        this.#files.set(name, content)
    }
    for (const response of this.#listening) this.#send(response)
  }

  /** Returns whether the request was for this server. */
  readonly answer = (request: IncomingMessage, response: ServerResponse): boolean => {
    const name = decodeURIComponent((request.url ?? '').split('?')[0]!.slice(1)) || 'index.html'
    if (!isOwnHostName(request))
      response.writeHead(403, { 'content-type': 'text/plain' }).end('This server only accepts requests to localhost.\n')
    else if (name === 'author/changes') this.#listen(response)
    else if (name === 'author')
      send(
        response,
        'author.html',
        authorPage(
          String(this.#files.get('index.html') ?? readFileSync(path.join(this.#folder, 'index.html'), 'utf8')),
        ),
      )
    else if (this.#files.has(name)) send(response, name, this.#files.get(name)!)
    else return false
    return true
  }

  close(): void {
    for (const response of this.#listening) response.end()
  }

  #listen(response: ServerResponse): void {
    response.writeHead(200, { 'content-type': 'text/event-stream', 'cache-control': 'no-store' })
    this.#listening.add(response)
    response.on('close', () => this.#listening.delete(response))
    this.#send(response)
  }

  #send(response: ServerResponse): void {
    response.write(`data: ${JSON.stringify(this.#state)}\n\n`)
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
