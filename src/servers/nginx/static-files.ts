import { joinContainerPath } from '../../lab/paths.ts'
import { textOfByteString } from '../../lib/bytes.ts'
import { httpDate } from '../../lib/calendar.ts'
import { crc32 } from '../../lib/crc32.ts'
import { getHeader } from '../../protocols/http/header.ts'
import { encodeUtf8 } from '../payload.ts'
import { logError } from './log.ts'
import type { Headers, Outcome, Request, RequestContext } from './state.ts'
import { escapePath, withQuery } from './uri.ts'
import { belowRoot, expand } from './variables.ts'

/** Source: nginx/src/http/modules, ngx_http_try_files_module.c, ngx_http_index_module.c and ngx_http_static_module.c */

const inContainer = (path: string): string => joinContainerPath('/etc/nginx', textOfByteString(path))

function contentAt({ io, state }: RequestContext, path: string): Uint8Array | null {
  if (path.endsWith('/')) return null
  const text = state.texts.get(inContainer(path))
  return io.bytesAt(inContainer(path)) ?? (text === undefined ? null : encodeUtf8(text))
}

export function kindAt(turn: RequestContext, path: string): 'file' | 'folder' | null {
  if (contentAt(turn, path)) return 'file'
  const folder = inContainer(path).replace(/\/?$/, '/')
  return [...turn.io.paths(), ...turn.state.texts.keys()].some((one) => one.startsWith(folder)) ? 'folder' : null
}

const pathOf = (turn: RequestContext, uri: string): string =>
  expand(turn, turn.request.scope.settings.root.path) + belowRoot(uri, turn.request.scope)

export function resolveContentType({ uri, scope: { settings } }: Request): string {
  const extension = /[^/]\.([^./]+)$/.exec(uri)?.[1]!.toLowerCase()
  return settings.types.findLast(([one]) => one === extension)?.[1] ?? settings.defaultType
}

/** Takes the first file that exists as the request's URI, and returns null; or else the last argument. */
export function tryFiles(turn: RequestContext, choices: readonly string[]): Outcome | null {
  const { request } = turn
  const { alias } = request.scope.settings.root
  for (const choice of choices.slice(0, -1)) {
    const wantsFolder = choice.endsWith('/')
    const name = expand(turn, wantsFolder ? choice.slice(0, -1) : choice)
    // Below an alias, a name counts from the alias's folder, unless a variable has put the location's path before it.
    const isWhole = !alias || alias.modifier === '~' || (choice.includes('$') && name.startsWith(alias.path))
    const uri = isWhole ? name : alias.path + name
    if (kindAt(turn, pathOf(turn, uri)) !== (wantsFolder ? 'folder' : 'file')) continue
    request.uri = uri
    return null
  }
  const last = expand(turn, choices.at(-1)!)
  return /^=\d{3}$/.test(last) ? { kind: 'error', status: Number(last.slice(1)) } : { kind: 'redirect', uri: last }
}

export function serveFile(turn: RequestContext): Outcome {
  const { request, state } = turn
  const { method, uri, args } = request
  if (!['GET', 'HEAD', 'POST'].includes(method)) return { kind: 'error', status: 405 }
  if (uri.endsWith('/')) return serveIndex(turn)
  const path = pathOf(turn, uri)
  const body = contentAt(turn, path)
  if (!body) {
    if (kindAt(turn, path)) return { kind: 'error', status: 301, location: withQuery(`${escapePath(uri)}/`, args) }
    logError(turn, `open() "${path}" failed (2: No such file or directory)`)
    return { kind: 'error', status: 404 }
  }
  if (method === 'POST') return { kind: 'error', status: 405 }
  // The files of a lab have no times, so the tag comes from the content.
  const tag = `"${crc32(body).toString(16)}-${body.length.toString(16)}"`
  const validators: Headers = [
    ['Last-Modified', httpDate(state.host.startedAt)],
    ['ETag', tag],
  ]
  if (request.errorStatus === null && getHeader(request, 'if-none-match')?.includes(tag))
    return { kind: 'content', status: 304, headers: validators, body: new Uint8Array() }
  return { kind: 'content', status: 200, headers: [['Content-Type', resolveContentType(request)], ...validators], body }
}

function serveIndex(turn: RequestContext): Outcome {
  const { uri, args, scope } = turn.request
  const folder = pathOf(turn, uri)
  const names = scope.settings.index.map((name) => expand(turn, name))
  const found = names.find((name) => name.startsWith('/') || kindAt(turn, folder + name) !== null)
  if (found !== undefined)
    return { kind: 'redirect', uri: withQuery(found.startsWith('/') ? found : uri + found, args) }
  const exists = kindAt(turn, folder) !== null
  logError(
    turn,
    exists
      ? `directory index of "${folder}" is forbidden`
      : `"${folder}${names[0]}" is not found (2: No such file or directory)`,
  )
  return { kind: 'error', status: exists ? 403 : 404 }
}
