import { getErrorMessage } from '../../lib/error-message.ts'

/**
 * [W14] A host in a WebContainer starts with a part of the sandbox, and asks for any other file when a lab first needs
 * it. The request passes from the engine's thread to the host, and on to the page, which writes the file to the
 * container's disk. `path` is relative to the sandbox's folder.
 */
export type FileMessage = { type: 'file-wanted'; path: string } | { type: 'file-sent'; path: string; error?: string }

/** Resolves when the file is on the disk. */
export type FetchFile = (path: string) => Promise<void>

function isOfType<Type extends FileMessage['type']>(
  type: Type,
  raw: unknown,
): raw is Extract<FileMessage, { type: Type }> {
  const message = raw as Partial<FileMessage> | null
  return message?.type === type && typeof message.path === 'string'
}

/** The side that asks. Those who want a file at the same time share one request. */
export class FileRequests {
  readonly #post: (message: FileMessage) => void
  readonly #requests = new Map<string, Promise<void>>()
  readonly #waiting = new Map<string, (error: string | undefined) => void>()

  constructor(post: (message: FileMessage) => void) {
    this.#post = post
  }

  readonly fetch: FetchFile = (path) => {
    const known = this.#requests.get(path)
    if (known) return known
    const request = new Promise<void>((resolve, reject) => {
      this.#waiting.set(path, (error) => (error === undefined ? resolve() : reject(new Error(error))))
    })
    this.#requests.set(path, request)
    this.#post({ type: 'file-wanted', path })
    return request
  }

  /** Handles a response. Returns false for any other message. */
  take(raw: unknown): boolean {
    if (!isOfType('file-sent', raw)) return false
    this.#waiting.get(raw.path)?.(raw.error)
    this.#waiting.delete(raw.path)
    this.#requests.delete(raw.path)
    return true
  }
}

/** The side that responds: handles a request. Returns false for any other message. */
export function serveFileRequest(raw: unknown, fetchFile: FetchFile, post: (message: FileMessage) => void): boolean {
  if (!isOfType('file-wanted', raw)) return false
  const sent = { type: 'file-sent', path: raw.path } as const
  fetchFile(raw.path).then(
    () => post(sent),
    (error: unknown) => post({ ...sent, error: getErrorMessage(error) }),
  )
  return true
}
