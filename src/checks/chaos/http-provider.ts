import { isRecord } from '../../lib/is-record.ts'
import { parseJson } from '../../lib/parse-json.ts'
import type { Provider } from './experiment.ts'
import { ActivityFailed } from './built-in-functions.ts'
import type { ChaosAnswer, ChaosLab, ChaosRequest } from './lab-port.ts'
import { encodeFormArguments } from './python-values.ts'

/** The default timeout of an http probe in seconds. A run in virtual time has to end. */
const TIMEOUT = 30
const MAX_REDIRECTS = 30

type Http = Extract<Provider, { type: 'http' }>

/**
 * Sends an http provider's request as chaoslib does with requests (https://requests.readthedocs.io). Returns `{status,
 * headers, body}`.
 */
export async function runHttpProvider(lab: ChaosLab, provider: Http): Promise<unknown> {
  const answer = await follow(lab, requestOf(provider))
  const type = answer.headers.find(([name]) => name.toLowerCase() === 'content-type')?.[1]
  return {
    status: answer.status,
    headers: Object.fromEntries(answer.headers),
    body: type === 'application/json' ? parseJson(answer.text, answer.text) : answer.text,
  }
}

/**
 * The arguments become the query of a GET, and the body of all other requests. The body is JSON only if the header has
 * exactly this name.
 */
function requestOf({ url, method, headers, timeout, arguments: given }: Http): ChaosRequest {
  const named = Object.entries(headers).map(([name, value]): [string, string] => [name, String(value)])
  const request = { method, url, headers: named, body: '', timeout: timeout ?? TIMEOUT }
  if (method === 'GET') {
    const query = encodeFormArguments(given)
    return query === '' ? request : { ...request, url: `${url}${url.includes('?') ? '&' : '?'}${query}` }
  }
  if (given === null) return request
  if (headers['Content-Type'] === 'application/json') return { ...request, body: JSON.stringify(given) }
  const isTyped = named.some(([name]) => name.toLowerCase() === 'content-type')
  return {
    ...request,
    body: encodeFormArguments(given),
    headers: isTyped || !isRecord(given) ? named : [...named, ['Content-Type', 'application/x-www-form-urlencoded']],
  }
}

async function follow(lab: ChaosLab, request: ChaosRequest, redirects = 0): Promise<ChaosAnswer> {
  const [answer] = await lab.send(request, 1, 0)
  if (!answer || answer.status === 0)
    throw new ActivityFailed(`failed to connect to ${request.url}: ${answer?.error ?? ''}`)
  const to = answer.headers.find(([name]) => name.toLowerCase() === 'location')?.[1]
  if (to === undefined || ![301, 302, 303, 307, 308].includes(answer.status)) return answer
  if (redirects === MAX_REDIRECTS) throw new ActivityFailed(`${request.url}: more than ${MAX_REDIRECTS} redirects`)
  return follow(lab, redirected(request, answer.status, new URL(to, request.url).href), redirects + 1)
}

function redirected(request: ChaosRequest, status: number, url: string): ChaosRequest {
  if (status === 307 || status === 308) return { ...request, url }
  const isGet = request.method !== 'HEAD' && (status !== 301 || request.method === 'POST')
  return {
    ...request,
    url,
    method: isGet ? 'GET' : request.method,
    body: '',
    headers: request.headers.filter(([name]) => name.toLowerCase() !== 'content-type'),
  }
}
