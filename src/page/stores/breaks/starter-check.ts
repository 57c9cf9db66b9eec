import { hasProgram } from '../../../contract/lab.ts'
import { textOf, type Files, type Lab, type LabService } from '../contract.ts'
import type { SentRequest } from './sent-requests.ts'

const MAX_REQUESTS = 8
const METHODS_WITH_BODY = new Set(['POST', 'PUT', 'PATCH', 'DELETE'])
const CONSTANTS: Record<string, string> = { true: 'True', false: 'False', null: 'None', ',': ', ', ':': ': ' }

const HEADER = `"""Checks are pytest functions. Each gets \`lab\`: all your services, freshly started.

    lab.get(url), lab.post(url, json=...)   send a request and wait for the response
    lab.sleep(5), lab.wait(condition)       let virtual time pass
    lab.crash(name), lab.restart(name)      kill a service and start it again
    with lab.fault("down", to=name):        inject a fault for the length of a block
    lab.logs(name), lab.messages(broker)    see what has happened

Type "lab." in a check to see the rest.
"""

from faultline.lab import Lab
`

/** A path in checks/ that is still free. */
export function newCheckPath(files: Readonly<Files>): string {
  for (let n = 1; ; n++) {
    const path = `checks/test_project${n === 1 ? '' : `_${n}`}.py`
    if (files[path] === undefined) return path
  }
}

/** Writes checks that repeat the learner's requests, or else call each service, and then do so after a crash. */
export function starterCheck(lab: Lab | null, files: Readonly<Files>, sent: readonly SentRequest[]): string {
  const services = (lab?.services ?? []).filter(({ replicas }) => replicas > 0)
  const programs = services.filter(hasProgram)
  const requests = sent.length > 0 ? sent.slice(0, MAX_REQUESTS) : programs.flatMap((one) => requestTo(one, files))
  const [first] = requests
  if (first === undefined) {
    const running = programs.map(({ name }) => `assert lab.running(${quoted(name)})`)
    return [HEADER, test('keeps_running', 'The services keep running', ['lab.sleep(10)', ...running])].join('\n\n')
  }
  const title = sent.length > 0 ? 'The requests that I have sent get the right responses' : 'Each service responds'
  const tests = [
    test(
      'responds',
      title,
      requests.flatMap((one, i) => [...(i > 0 ? [''] : []), ...exchange(one)]),
    ),
  ]
  const callee = services.find(({ name }) => first.url.includes(`//${name}:`)) ?? programs[0]
  const victim =
    callee?.dependsOn.find(({ condition }) => condition !== 'service_completed_successfully')?.service ?? callee?.name
  if (victim !== undefined) {
    const crash = ['crash', 'restart', 'wait_ready'].map((method) => `lab.${method}(${quoted(victim)})`)
    const body = [...crash, 'lab.sleep(5)', '', ...exchange({ ...first, status: undefined })]
    tests.push(test('recovers_from_a_crash', `The system recovers after ${victim} has crashed`, body))
  }
  return [HEADER, ...tests].join('\n\n')
}

const test = (name: string, title: string, lines: string[]): string =>
  `def test_${name}(lab: Lab):\n${[`"""${title}"""`, ...lines].map((line) => (line === '' ? '\n' : `    ${line}\n`)).join('')}`

/** A request that the service probably knows: that of its healthcheck, or /health if its code mentions it. */
function requestTo({ name, context, ports: [port], healthcheck }: LabService, files: Readonly<Files>): SentRequest[] {
  if (port === undefined) return []
  const hasHealth = Object.keys(files).some(
    (path) => path.startsWith(context) && path.endsWith('.py') && /["']\/health["']/.test(textOf(files, path) ?? ''),
  )
  const path = healthcheck?.probe.kind === 'http' ? healthcheck.probe.path : hasHealth ? '/health' : '/'
  return [
    {
      method: 'GET',
      url: `http://${name}:${port}${path}`,
      headers: [],
      body: '',
      status: path === '/' ? undefined : 200,
    },
  ]
}

/** The lines that send a request and judge its response. A server error is never what the learner wants. */
function exchange(request: SentRequest): string[] {
  const { status } = request
  const expected = status !== undefined && status < 500 ? `response.status == ${status}` : '0 < response.status < 500'
  return [`response = ${callOf(request)}`, `assert ${expected}, response.error or response.text`]
}

function callOf({ method, url, headers, body }: SentRequest): string {
  const isJsonType = ([name, value]: [string, string]) => /^content-type: application\/json$/i.test(`${name}: ${value}`)
  const json = headers.some(isJsonType) ? pythonOf(body) : null
  const others = headers.filter((header) => json === null || !isJsonType(header))
  const hasMethod = METHODS_WITH_BODY.has(method) || (method === 'GET' && body === '')
  const given = [
    ...(hasMethod ? [] : [quoted(method)]),
    quoted(url),
    ...(json !== null ? [`json=${json}`] : body === '' ? [] : [`body=${quoted(body)}`]),
    ...(others.length === 0 ? [] : [`headers={${others.map((header) => header.map(quoted).join(': ')).join(', ')}}`]),
  ]
  return `lab.${hasMethod ? method.toLowerCase() : 'request'}(${given.join(', ')})`
}

/** Python reads every string as JSON.stringify writes it. */
const quoted = (text: string): string => JSON.stringify(text)

/** Rewrites a JSON object or array as Python, token by token, so that numbers keep their digits. Null for other text. */
function pythonOf(json: string): string | null {
  try {
    const value: unknown = JSON.parse(json)
    if (typeof value !== 'object' || value === null) return null
  } catch {
    return null
  }
  return json.replaceAll(/"(?:[^"\\]|\\.)*"|true|false|null|[,:]|\s+/g, (token) =>
    token.startsWith('"') ? quoted(JSON.parse(token) as string) : (CONSTANTS[token] ?? ''),
  )
}
