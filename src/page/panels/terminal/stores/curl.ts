import { nsToMs } from '../../../../lib/time.ts'
import type { HostCommand } from '../../../../shell/hosted.ts'
import { Failure } from '../../../../shell/system/errors.ts'
import { curl } from '../../../../shell/utilities/curl.ts'
import { parseRequestUrl, type HttpRequest, type HttpResponse } from '../../../../shell/utilities/http.ts'
import { bytesText, statusText } from '../../../../views/reducers/index.ts'
import type { HttpRequest as LabRequest } from '../../../shared/stores/contract.ts'
import type { LabAccess } from './lab-access.ts'

export const CURL_USAGE = "curl [-i | -v] [-X METHOD] [-H 'Name: value'] [-d DATA | --json DATA] [-m SECONDS] URL"

export const CURL_HELP = `-i shows the response headers, -v the request headers too. -o /dev/null leaves out the body. -w FORMAT writes
%{http_code}, %{time_total}, %{size_download} and \\n. -L follows redirects, and -f fails on a status of 400 or above.
-X sets the method, -H adds a header, -d and --json send a body, and -m sets a timeout.`

/** The shell's curl. It sends from the host `client`, so that the panels show its requests and a replay repeats them. */
export const curlInLab =
  (lab: LabAccess): HostCommand =>
  (call, wait) =>
    curl(
      call,
      (_call, _url, request) =>
        wait(() => send(lab, toLabRequest(request, nsToMs(request.deadline - call.machine.now)))),
      // Even with -s, a learner has to see why there was no response.
      ['--show-error', ...call.args],
    )

/** `timeout` is in milliseconds. */
export function toLabRequest(request: Omit<HttpRequest, 'deadline'>, timeout = Infinity): Omit<LabRequest, 'id'> {
  const { method = 'GET', body } = request
  const headers = (request.headers ?? []).map(headerOf)
  if (body !== undefined && !headers.some(([name]) => name.toLowerCase() === 'content-type'))
    headers.push(['Content-Type', 'application/x-www-form-urlencoded'])
  const url = /^https?:\/\//.test(request.url) ? request.url : `http://${request.url}`
  parseRequestUrl({ url })
  return { method: method.toUpperCase(), url, headers, body: body ?? '', ...(timeout < Infinity && { timeout }) }
}

function headerOf(text: string): [string, string] {
  const colon = text.indexOf(':')
  if (colon < 1) throw new Failure(`a header must have the form 'Name: value': ${text}`, 2)
  return [text.slice(0, colon).trim(), text.slice(colon + 1).trim()]
}

async function send(lab: LabAccess, request: Omit<LabRequest, 'id'>): Promise<HttpResponse | string> {
  const id = lab.newId()
  lab.send({ type: 'http', request: { id, ...request } })
  const exchange = await lab.wait(() => {
    const view = lab.exchanges()
    const found = view.byCommand.get(id)
    return found?.response ? found : (found?.error ?? view.refused.get(id)?.error ?? null)
  })
  if (typeof exchange === 'string') return exchange
  const { method, path, headers: sentHeaders } = exchange.request
  const { status, headers, body } = exchange.response!
  const kept = new TextEncoder().encode(body.text)
  if (body.size > kept.length)
    lab.say('note', `The response is ${bytesText(body.size)}. The log keeps only its first 16 KiB.`)
  return {
    head: { method, path, status, reason: statusText(status).replace(/^\d+ ?/, ''), headers },
    body: kept,
    size: body.size,
    sent: [`${method} ${path} HTTP/1.1`, ...sentHeaders.map(([name, value]) => `${name}: ${value}`)],
    elapsed: (exchange.ended ?? exchange.sent) - exchange.sent,
  }
}
