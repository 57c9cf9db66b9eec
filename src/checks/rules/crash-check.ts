import type { LabEvent } from '../../contract/events.ts'
import type { Finding, Probe, Scenario } from '../../contract/swarm.ts'
import { formatLabCall, quotePython } from '../../lib/python-codegen.ts'
import { SECOND } from '../../lib/time.ts'
import { extractSentRequests } from '../scenario/sent-requests.ts'
import { listSetUpRequests } from '../scenario/set-up-requests.ts'
import { nameCheck } from './saved-check.ts'

/**
 * [E46] Writes a check for an invariant that a crash has broken. It kills the service at every point of the last
 * request, because the time of the one crash would miss the gap after the least change to the code. `seq`: the crash.
 */
export function crashCheck(
  { rule, cause, request: probed }: Finding,
  log: readonly LabEvent[],
  seq: number,
  scenario: Scenario,
): Finding['check'] {
  const probe = rule === 'invariant' && scenario.invariants[Number(probed?.split('-')[1]) - 1]
  const sent = extractSentRequests(log).filter((one) => one.seq < seq && one.id.startsWith('request-'))
  const last = sent.findLast(({ request }) => request.method !== 'GET') ?? sent.at(-1)
  // A workload's requests have values from earlier responses, which a fresh lab would not know.
  if (!probe || !last || scenario.workload) return undefined
  const { process } = log[seq]!
  const service = log.flatMap((one) => (one.kind === 'process.start' && one.process === process ? one.service : []))[0]!
  const name = nameCheck(cause)
  const body = [
    quotePython(`Wherever ${service} crashes: ${probe.name}`).replace(/^"|"$/g, '"""'),
    ...listSetUpRequests(scenario).map(formatLabCall),
    `for point in lab.crash_points(${quotePython(service)}):`,
    '    with point:',
    `        ${formatLabCall(last.request)}`,
    '        lab.sleep(0.2)',
    `    lab.sleep(${scenario.recovery / SECOND})`,
    `    response = ${formatLabCall(probe.request)}`,
    ...listConditions(probe).map((one) => `    assert ${one}, f"{point}, and then: {response.summary}"`),
  ]
  const imports = [...(probe.json === undefined ? [] : ['json']), ...(probe.body === undefined ? [] : ['re'])]
  const head = imports.map((module) => `import ${module}\n`).join('') + (imports.length > 0 ? '\n' : '')
  const lines = body.map((line) => `    ${line}\n`).join('')
  return { name, text: `${head}from faultline.lab import Lab\n\n\ndef test_${name}(lab: Lab):\n${lines}` }
}

const listConditions = ({ status, body, json }: Probe): string[] => [
  `response.status == ${status}`,
  ...(body === undefined ? [] : [`re.search(${quotePython(body)}, response.text)`]),
  ...(json === undefined ? [] : [`response.json() == json.loads(${quotePython(JSON.stringify(json))})`]),
]
