import { concat } from '../../../../lib/bytes.ts'
import type { CookieJar } from './cookies.ts'
import type { Dial } from './sockets.ts'
import { ResponseReader, type Receiver, type ResponseHead } from './response-reader.ts'

export interface LabRequest {
  method: string
  url: string
  headers: [string, string][]
  body: Uint8Array
}

const encoder = new TextEncoder()

/**
 * Sends a request into the lab on a new connection, with the cookies of a jar, and passes the answer to the receiver.
 * Returns a function that cancels the request.
 */
export function sendLabRequest(
  dial: Dial,
  { method, url, headers, body }: LabRequest,
  receiver: Receiver,
  jar: CookieJar | null = null,
): () => void {
  const { hostname, port, host, pathname, search } = new URL(url)
  const cookie = jar?.header(url) ?? ''
  const reader = new ResponseReader(method, {
    ...receiver,
    head(head) {
      jar?.take(url, head.headers)
      receiver.head(head)
    },
    end() {
      socket?.close()
      receiver.end()
    },
    failed(message) {
      socket?.close()
      receiver.failed(message)
    },
  })
  const named = (name: string) => headers.some(([header]) => header.toLowerCase() === name)
  const lines = [
    `${method} ${pathname}${search} HTTP/1.1`,
    `Host: ${host}`,
    'Connection: close',
    ...headers.map(([name, value]) => `${name}: ${value}`),
    ...(cookie === '' ? [] : [`Cookie: ${cookie}`]),
    ...(body.length > 0 || (method !== 'GET' && method !== 'HEAD') ? [`Content-Length: ${body.length}`] : []),
    ...(named('accept') ? [] : ['Accept: */*']),
  ]
  const socket = dial(hostname, port === '' ? 80 : Number(port), (news) => {
    switch (news.kind) {
      case 'connected':
        socket!.send(encoder.encode(`${lines.join('\r\n')}\r\n\r\n`))
        if (body.length > 0) socket!.send(body)
        return
      case 'data':
        return reader.push(news.bytes)
      case 'eof':
        return reader.eof()
      case 'failed':
        return reader.fail(news.detail || news.errno)
      case 'reset':
        return reader.fail(`the connection was reset (${news.errno})`)
      case 'taken':
    }
  })
  if (socket === null) receiver.failed('The lab is not running.')
  return () => socket?.close()
}

export interface BufferedResponse extends ResponseHead {
  body: Uint8Array
  url: string
}

const MAX_REDIRECTS = 10

/**
 * Returns the whole response, and follows redirects as a browser does. `giveUp` receives a function that cancels the
 * request. Rejects with the reason if it fails.
 */
export function fetchBuffered(
  dial: Dial,
  request: LabRequest,
  giveUp: (cancel: () => void) => void,
  jar: CookieJar | null = null,
  redirects = 0,
): Promise<BufferedResponse> {
  return new Promise<BufferedResponse>((resolve, reject) => {
    let head: ResponseHead | null = null
    const chunks: Uint8Array[] = []
    giveUp(
      sendLabRequest(
        dial,
        request,
        {
          head: (received) => {
            head = received
          },
          chunk: (bytes) => {
            chunks.push(bytes)
          },
          failed: (message) => reject(new Error(message)),
          end() {
            const next = redirectOf(request, head!)
            if (next === null) resolve({ ...head!, url: request.url, body: concat(chunks) })
            else if (redirects === MAX_REDIRECTS) reject(new Error(`it redirects more than ${MAX_REDIRECTS} times`))
            else fetchBuffered(dial, next, giveUp, jar, redirects + 1).then(resolve, reject)
          },
        },
        jar,
      ),
    )
  })
}

/**
 * Returns the request that follows a redirect. After a 303, and after a POST that got a 301 or 302, it is a GET (RFC
 * 9110, 15.4).
 */
function redirectOf(request: LabRequest, { status, headers }: ResponseHead): LabRequest | null {
  const location = headers.find(([name]) => name.toLowerCase() === 'location')?.[1]
  if (location === undefined || ![301, 302, 303, 307, 308].includes(status)) return null
  const url = new URL(location, request.url).href
  const becomesGet = status === 303 ? request.method !== 'HEAD' : request.method === 'POST' && status < 303
  return becomesGet
    ? {
        ...request,
        url,
        method: 'GET',
        body: new Uint8Array(0),
        headers: request.headers.filter(([name]) => !/^content-/i.test(name)),
      }
    : { ...request, url }
}

export const getHeaderValue = (headers: [string, string][], name: string): string =>
  headers.find(([header]) => header.toLowerCase() === name)?.[1] ?? ''
