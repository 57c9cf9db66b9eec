import { hasProgram } from '../../../../contract/lab.ts'
import { formatLabCall, quotePython } from '../../../../lib/python-codegen.ts'
import { getFileText, type Files, type Lab, type LabService } from '../../../shared/stores/contract.ts'
import type { SentRequest } from './sent-requests.ts'

const MAX_REQUESTS = 8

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
export function newCheckPath(files: Readonly<Files>, name = 'project'): string {
  for (let n = 1; ; n++) {
    const path = `checks/test_${name}${n === 1 ? '' : `_${n}`}.py`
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
    const running = programs.map(({ name }) => `assert lab.running(${quotePython(name)})`)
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
    const crash = ['crash', 'restart', 'wait_ready'].map((method) => `lab.${method}(${quotePython(victim)})`)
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
    (path) =>
      path.startsWith(context) && path.endsWith('.py') && /["']\/health["']/.test(getFileText(files, path) ?? ''),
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
  return [`response = ${formatLabCall(request)}`, `assert ${expected}, response.error or response.text`]
}
