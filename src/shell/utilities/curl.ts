import { concat } from '../../lib/bytes.ts'
import { SECOND } from '../../lib/time.ts'
import type { Call } from '../system/call.ts'
import { Failure, Unsupported } from '../system/errors.ts'
import { NO_NAME, TIMED_OUT } from '../system/network.ts'
import type { Run } from '../system/task.ts'
import {
  basicAuthHeader,
  fetchUrl,
  headText,
  NO_RESPONSE,
  oneUrl,
  save,
  type HttpRequest,
  type HttpResponse,
  type Transport,
} from './http.ts'
import { readOptions, type Options } from './options.ts'

const OPTIONS = `f|fail fail-with-body s|silent S|show-error I|head i|include v|verbose L|location k|insecure 4|ipv4
  no-progress-meter N|no-buffer o|output= w|write-out= X|request= H|header= d|data|data-binary= data-raw= json= u|user=
  A|user-agent= url= m|max-time= connect-timeout= retry= retry-delay= retry-connrefused retry-all-errors`

/** Curl's exit codes for a request without a response; 7 for all that fail to connect. */
const EXIT_CODES: Record<string, number> = { [NO_NAME]: 6, [TIMED_OUT]: 28, [NO_RESPONSE]: 52 }
const TRANSIENT = [408, 429, 500, 502, 503, 504]
const JSON_HEADERS = ['Content-Type: application/json', 'Accept: application/json']

export const curlOptions = (args: string[]): Options => readOptions({ name: 'curl', args }, OPTIONS)

/** `files`: the texts of the data that is written as @FILE. */
export function curlRequest(
  { has, value, values, operands }: Options,
  files: ReadonlyMap<string, string> = new Map(),
): Omit<HttpRequest, 'deadline'> & { maxTime: number } {
  const read = (option: string): string[] => values(option).map((one) => files.get(one) ?? one)
  const data = [...read('d'), ...values('data-raw'), ...(has('json') ? [read('json').join('')] : [])]
  // A semicolon at the end stands for a header without a value.
  const own = values('H').map((line) => line.replace(/^([^:]+);$/, '$1:'))
  const nameIn = (line: string): string => line.split(':')[0]!.trim().toLowerCase()
  const maxTime = Number(value('m') ?? 0)
  if (!(maxTime >= 0)) throw new Failure(`-m takes seconds, such as -m 2: ${value('m')}`, 2)
  return {
    url: oneUrl({ name: 'curl' }, [...operands, ...values('url')]),
    method: value('X') ?? (has('I') ? 'HEAD' : data.length > 0 ? 'POST' : 'GET'),
    headers: [
      ...own,
      ...values('u').map(basicAuthHeader),
      ...values('A').map((agent) => `User-Agent: ${agent}`),
      ...(has('json') ? JSON_HEADERS.filter((line) => !own.map(nameIn).includes(nameIn(line))) : []),
    ],
    ...(data.length > 0 ? { body: data.join('&') } : {}),
    follows: has('L'),
    connectWithin: Number(value('connect-timeout') ?? 0),
    maxTime,
  }
}

/** Without `send`, it uses the container's sockets. */
export function* curl(call: Call, send?: Transport, args = call.args): Run {
  const options = curlOptions(args)
  const { has, value, values } = options
  const files = new Map<string, string>()
  for (const one of [...values('d'), ...values('json')])
    if (one.startsWith('@')) files.set(one, yield* call.text([one.slice(1)]))
  const request = curlRequest(options, files)
  for (let attempt = 0; ; attempt++) {
    const result = yield* fetchUrl(call, { ...request, deadline: call.deadline(request.maxTime) }, send)
    const response = typeof result === 'string' ? null : result
    const status = response?.head.status ?? 0
    const failsOnStatus = status >= 400 && (has('f') || has('fail-with-body'))
    const code = typeof result === 'string' ? (EXIT_CODES[result] ?? 7) : failsOnStatus ? 22 : 0
    if (response && has('v')) call.err(verboseText(response))
    if (code !== 0 && (!has('s') || has('S')))
      call.err(
        `curl: (${code}) ${typeof result === 'string' ? `${request.url}: ${result}` : `The requested URL returned error: ${status}`}\n`,
      )
    const isTransient =
      TRANSIENT.includes(status) ||
      code === 6 ||
      code === 28 ||
      (code === 7 && has('retry-connrefused')) ||
      (code !== 0 && has('retry-all-errors'))
    if (isTransient && attempt < Number(value('retry') ?? 0)) {
      yield* call.sleep(Number(value('retry-delay') ?? 0) || Math.min(2 ** attempt, 600))
      continue
    }
    if (response && !(code === 22 && has('f'))) {
      const head = has('I') || has('i') ? headText(response.head) : ''
      save(call, value('o') ?? '-', concat([new TextEncoder().encode(head), response.body]))
    }
    call.out(writeOut(value('w') ?? '', response))
    return code
  }
}

function verboseText({ sent, head }: HttpResponse): string {
  const marked = (mark: string, lines: string[]): string[] => [...lines, ''].map((line) => `${mark} ${line}`.trimEnd())
  return `${[...marked('>', sent), ...marked('<', headText(head).trimEnd().split('\r\n'))].join('\n')}\n`
}

function writeOut(format: string, response: HttpResponse | null): string {
  const status = String(response?.head.status ?? 0).padStart(3, '0')
  const variables = new Map([
    ['http_code', status],
    ['response_code', status],
    ['time_total', ((response?.elapsed ?? 0) / SECOND).toFixed(6)],
    ['size_download', String(response?.size ?? response?.body.length ?? 0)],
  ])
  return format.replaceAll(/%\{(\w*)\}|\\([nt])/g, (_, name: string | undefined, escape: string) => {
    if (name === undefined) return escape === 'n' ? '\n' : '\t'
    if (variables.has(name)) return variables.get(name)!
    throw new Unsupported(
      `a lab's \`curl\` writes out only ${[...variables.keys()].map((one) => `%{${one}}`).join(', ')}`,
    )
  })
}
