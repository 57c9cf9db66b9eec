import { existsSync, realpathSync } from 'node:fs'
import { lstat, readFile } from 'node:fs/promises'
import type { IncomingMessage, ServerResponse } from 'node:http'
import path from 'node:path'
import * as z from 'zod/mini'
import { CHOSEN_BY_OPTION, CLUSTER_FILE } from '../../contract/cluster-files.ts'
import { toFileContent, fileOrNoneSchema, type FileContent } from '../../contract/files.ts'
import { LIMITS } from '../../contract/limits.ts'
import { PACKAGE_LOCK } from '../../contract/packages.ts'
import { isCluster } from '../../lab/read-lab.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { FOLDER_ENDPOINTS, type FolderReading } from '../../contract/folder.ts'
import { isOwnHostName, isSameToken } from '../../runtime/host/access-control.ts'
import { readFolder } from '../../node/read-folder.ts'
import { watchFolder } from '../../node/watch.ts'
import { folderId } from './token.ts'
import { writeInFolder } from './write-files.ts'

const writeSchema = z.object({ path: z.string(), text: fileOrNoneSchema, before: fileOrNoneSchema })
/** The largest request body of a write (bytes): a file and its previous content. */
const MAX_BODY_BYTES = 3 * LIMITS.folderBytes
/** Milliseconds to wait for further changes before pages are notified. */
const QUIET = 60

export interface FolderServer {
  token: string
  /** Handles a request for the folder. Returns false for any other request. */
  answer(request: IncomingMessage, response: ServerResponse): boolean
  /** Reads the folder as pages get it. */
  read(): Promise<FolderReading>
  /** Sends a value to every page that listens, now or later, unless it is the last one of this name. */
  announce(name: string, value: unknown): void
  close(): void
}

interface FolderOptions {
  /** The command that serves the folder, for messages. */
  command?: 'open' | 'author'
  cluster?: boolean | undefined
  /** Files that pages neither get nor write. */
  keptOut?: readonly string[]
  isReadOnly?: boolean
}

/**
 * Serves a folder over HTTP to the page that lies beside it (its client is src/page/playground/folder/adapters/browser/served.ts). Every request
 * needs the token.
 */
export function serveFolder(
  dir: string,
  tokenFor: (id: string) => string,
  { command = 'open', cluster = false, keptOut = [], isReadOnly = false }: FolderOptions = {},
): FolderServer {
  const root = realpathSync(dir)
  const identity = { name: path.basename(root), id: folderId(root), command, isReadOnly }
  const token = tokenFor(identity.id)
  const listening = new Set<ServerResponse>()
  const announced = new Map<string, string>()
  const send = (message: string): void => {
    for (const response of listening) response.write(message)
  }
  /** Notifies every listening page. It then requests the folder, and so learns if the folder has disappeared. */
  const tell = (): void => send('event: change\ndata: \n\n')
  const stop = watchFolder(root, QUIET, tell, tell)

  async function read(): Promise<FolderReading> {
    if (!existsSync(root)) throw new Error(`The folder ${root} no longer exists: it was moved, renamed or deleted.`)
    const { files: found, left } = await readFolder(
      root,
      keptOut.map((name) => path.join(root, name)),
    )
    const files = cluster && !isCluster(found) ? { ...found, [CLUSTER_FILE]: CHOSEN_BY_OPTION } : found
    const lock = keptOut.includes(PACKAGE_LOCK) ? null : await lockIn(root)
    return { files: lock === null ? files : { ...files, [PACKAGE_LOCK]: lock }, left }
  }

  const ways: Record<string, (request: IncomingMessage, response: ServerResponse) => Promise<void>> = {
    [`GET ${FOLDER_ENDPOINTS.files}`]: async (_request, response) =>
      sendJson(response, 200, { ...identity, ...(await read()) }),
    [`PUT ${FOLDER_ENDPOINTS.file}`]: async (request, response) => {
      const asked = writeSchema.safeParse(JSON.parse(await bodyOf(request)))
      if (!asked.success) return sendJson(response, 400, { error: 'A write is {"path", "text", "before"}.' })
      if (isReadOnly) throw new Error(`${identity.name} is read-only.`)
      if (keptOut.includes(asked.data.path))
        throw new Error(`${asked.data.path} is written by Faultline’s commands. Give your file another name.`)
      sendJson(response, 200, {
        written: await writeInFolder(root, asked.data.path, asked.data.text, asked.data.before),
      })
    },
    [`GET ${FOLDER_ENDPOINTS.changes}`]: async (_request, response) => {
      response
        .writeHead(200, { 'content-type': 'text/event-stream', 'cache-control': 'no-store' })
        .write([': watching\n\n', ...announced.values()].join(''))
      listening.add(response)
      response.on('close', () => listening.delete(response))
    },
  }

  return {
    token,
    read,
    announce(name, value) {
      const message = `event: ${name}\ndata: ${JSON.stringify(value)}\n\n`
      if (announced.get(name) !== message) send(message)
      announced.set(name, message)
    },
    answer(request, response) {
      const name = (request.url ?? '').split('?')[0]!.slice(1)
      if (!Object.values<string>(FOLDER_ENDPOINTS).includes(name)) return false
      const refusal = refusalOf(request, token, command)
      const way = ways[`${request.method} ${name}`]
      if (refusal !== null) sendJson(response, 403, { error: refusal })
      else if (way === undefined) sendJson(response, 405, { error: `${request.method} is not supported here.` })
      else way(request, response).catch((error: unknown) => sendJson(response, 409, { error: getErrorMessage(error) }))
      return true
    },
    close() {
      stop()
      for (const response of listening) response.end()
    },
  }
}

/** The page installs the packages that the lock pins. A symbolic link is not followed, since it may lead anywhere. */
async function lockIn(root: string): Promise<FileContent | null> {
  const file = path.join(root, PACKAGE_LOCK)
  return (await lstat(file).catch(() => null))?.isFile() ? toFileContent(await readFile(file)) : null
}

function refusalOf(request: IncomingMessage, token: string, command: string): string | null {
  const { host, origin, authorization } = request.headers
  if (!isOwnHostName(request)) return 'This server only accepts requests to localhost.'
  if (origin !== undefined && origin.replace(/^https?:\/\//, '') !== host)
    return 'Other sites may not access this folder.'
  const given =
    authorization?.replace(/^Bearer /, '') ??
    new URL(request.url ?? '/', 'http://localhost').searchParams.get('token') ??
    ''
  return isSameToken(given, token)
    ? null
    : `The access token is missing or wrong. Use the address that \`faultline ${command}\` printed.`
}

async function bodyOf(request: IncomingMessage): Promise<string> {
  const chunks: Buffer[] = []
  let size = 0
  for await (const chunk of request as AsyncIterable<Buffer>) {
    size += chunk.length
    if (size > MAX_BODY_BYTES)
      throw new Error(`A file of more than ${LIMITS.folderBytes / 1024 / 1024} MB cannot be written from the page.`)
    chunks.push(chunk)
  }
  return Buffer.concat(chunks).toString('utf8')
}

function sendJson(response: ServerResponse, status: number, value: unknown): void {
  if (response.headersSent) return void response.destroy()
  response.writeHead(status, {
    'content-type': 'application/json; charset=utf-8',
    'cache-control': 'no-store',
    'x-content-type-options': 'nosniff',
  })
  response.end(JSON.stringify(value))
}
