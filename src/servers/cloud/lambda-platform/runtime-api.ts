import { PRELOADED_HEAP_BYTES } from '../../../contract/functions.ts'
import { MS } from '../../../lib/time.ts'
import type { Head } from '../../../protocols/http/decoder.ts'
import { getHeader } from '../../../protocols/http/header.ts'
import { openRequests, respondLater, serve, type ServedRequest, type ServedResponse } from '../../http/serve.ts'
import { decodeUtf8 } from '../../payload.ts'
import type { ServerIo } from '../../server.ts'
import type { Host, EnvironmentUpdate } from './environments.ts'
import { MAX_RESPONSE_BYTES } from './errors.ts'

/**
 * The runtime API, over which a function's program gets its requests and answers them. Source:
 * https://docs.aws.amazon.com/lambda/latest/dg/runtimes-api.html
 */
const ROOT = '/2018-06-01/runtime'
const JSON_TYPE = 'application/json'
/** One more than a function may return, to tell what is too large. */
const MAX_BODY_BYTES = MAX_RESPONSE_BYTES + 1

export const newRuntimes = (): Pick<Host, 'runtimes' | 'api'> => ({ runtimes: new Map(), api: new Map() })

export const onRuntimeConnected = ({ api }: Host, fd: number): void => openRequests(api, fd, MAX_BODY_BYTES)

/** Serves what an environment has sent. Returns what the platform should hear of it. */
export function onRuntimeData(io: ServerIo, host: Host, fd: number, bytes: Uint8Array): EnvironmentUpdate[] {
  const news: EnvironmentUpdate[] = []
  serve(io, host.api, fd, bytes, (request) => answer(io, host, fd, request, news))
  // The platform may have had a request for it before it asked.
  handOver(io, host, io.peer(fd))
  return news
}

function answer(
  io: ServerIo,
  { runtimes, settings }: Host,
  fd: number,
  { method, path, headers, body }: ServedRequest,
  news: EnvironmentUpdate[],
): ServedResponse | 'later' {
  const environment = io.peer(fd)
  const runtime = runtimes.get(environment)
  const [, id, what] = /^\/invocation\/([^/]+)\/(response|error)$/.exec(path.slice(ROOT.length)) ?? []
  if (!runtime || !path.startsWith(`${ROOT}/`))
    return { status: 404, type: 'text/plain; charset=utf-8', body: '404 page not found\n' }
  if (method === 'GET' && path === `${ROOT}/invocation/next`) {
    runtime.next = fd
    // The platform gives it a request at once, or later, which lets it go on.
    io.tellEnvironment(environment, 'freeze')
    if (!runtime.isReady) news.push({ environment, kind: 'ready' })
    runtime.isReady = true
    return 'later'
  }
  if (method === 'POST' && path === `${ROOT}/init/error`) {
    news.push({ environment, kind: 'failed', ...errorIn(body), body })
    return ACCEPTED
  }
  if (method !== 'POST' || id === undefined)
    return { status: 404, type: 'text/plain; charset=utf-8', body: '404 page not found\n' }
  if (runtime.work?.id !== id)
    return {
      status: 400,
      type: JSON_TYPE,
      body: '{"errorMessage":"Invalid request ID","errorType":"InvalidRequestID"}\n',
    }
  runtime.work = null
  const usedMb = usedIn({ headers }, settings.memoryMb)
  news.push(
    what === 'response'
      ? { environment, kind: 'answered', body, usedMb }
      : { environment, kind: 'failed', ...errorIn(body), body, usedMb },
  )
  return ACCEPTED
}

/** The memory that the environment has used, as far as its program tells. */
const usedIn = (request: Pick<Head, 'headers'>, memoryMb: number): number =>
  Math.min(
    memoryMb,
    Math.max(
      1,
      Math.ceil((Number(getHeader(request, 'faultline-heap') ?? Infinity) - PRELOADED_HEAP_BYTES) / 1024 ** 2),
    ),
  )

const ACCEPTED: ServedResponse = { status: 202, type: JSON_TYPE, body: '{"status":"OK"}\n' }

/** Hands an environment the request that it waits for, if both are there. */
export function handOver(io: ServerIo, host: Host, name: string): void {
  const runtime = host.runtimes.get(name)
  if (!runtime?.work || runtime.next === null) return
  const {
    next,
    work: { id, body, deadline, headers },
  } = runtime
  runtime.next = null
  io.tellEnvironment(name, 'thaw')
  const told = {
    'Lambda-Runtime-Aws-Request-Id': id,
    'Lambda-Runtime-Deadline-Ms': String(io.wall + Math.ceil((deadline - io.now) / MS)),
    'Lambda-Runtime-Invoked-Function-Arn': host.arn,
    ...Object.fromEntries(headers),
  }
  // An environment sends nothing behind its request for the next event.
  respondLater(io, host.api, next, { status: 200, type: JSON_TYPE, body, headers: told }, () => null)
}

function errorIn(body: Uint8Array): { type: string; message: string } {
  try {
    const { errorType, errorMessage } = JSON.parse(decodeUtf8(body)) as { errorType?: unknown; errorMessage?: unknown }
    return { type: String(errorType ?? ''), message: String(errorMessage ?? '') }
  } catch {
    return { type: 'Unhandled', message: '' }
  }
}
