import type { LabService } from '../../contract/lab.ts'
import { readDuration } from '../yaml/duration-field.ts'
import { asInteger, asMap, asText, knownFields, reportField, type Field } from '../yaml/fields.ts'

type Life = Pick<LabService, 'restart' | 'stop'>

/**
 * Reads how a service is stopped, and when it is restarted. Source:
 * https://docs.docker.com/reference/compose-file/services/#restart
 */
export function readRestartAndStop(fields: Map<string, Field>, interrupts: boolean): Life {
  const policy = readPolicy(fields.get('deploy'))
  const restart = policy === null ? readRestart(fields.get('restart')) : policy
  const grace = fields.get('stop_grace_period')
  const graceMs = grace ? readDuration(grace, 10_000) : 10_000
  const signal = readSignal(fields.get('stop_signal'), interrupts)
  const stop = { ...(signal === 'SIGINT' ? { signal } : {}), ...(graceMs === 10_000 ? {} : { graceMs }) }
  return { ...(restart ? { restart } : {}), ...(Object.keys(stop).length > 0 ? { stop } : {}) }
}

const HELP = 'Write no, always, unless-stopped, on-failure or on-failure:3.'

function readRestart(field: Field | undefined): Life['restart'] {
  if (!field) return undefined
  // YAML 1.1 reads a plain `no` as false, and so do many editors.
  const text = field.value.kind === 'scalar' && field.value.value === false ? 'no' : asText(field, 'on-failure')
  const [, policy, most] = /^(no|always|unless-stopped|on-failure)(?::(\d+))?$/.exec(text ?? '') ?? []
  if (text !== null && policy === undefined) reportField(field, `"${text}" is not a restart policy`, HELP)
  return policy === undefined || policy === 'no'
    ? undefined
    : ending(policy === 'on-failure' ? 'failure' : 'any', Number(most ?? 0))
}

/** `deploy.restart_policy` takes precedence over `restart`, as in `docker compose up`; null if there is none. */
function readPolicy(deploy: Field | undefined): Life['restart'] | null {
  const map = deploy?.value.kind === 'map' ? deploy.value : null
  const policy = map && knownFields(map, deploy!.key, 'services.*.deploy', deploy!.problems).get('restart_policy')
  const inside = policy && asMap(policy, '{condition: on-failure}')
  if (!inside) return null
  const fields = knownFields(inside, policy.key, 'services.*.deploy.restart_policy', policy.problems)
  const [condition, most] = [fields.get('condition'), fields.get('max_attempts')]
  const text = condition ? asText(condition, 'on-failure') : 'any'
  if (text !== null && !['none', 'on-failure', 'any'].includes(text))
    reportField(condition!, `"${text}" is not a condition`, 'Write none, on-failure or any.')
  const attempts = (most && asInteger(most, 0, 1000)) ?? 0
  return text === 'none' ? undefined : ending(text === 'on-failure' ? 'failure' : 'any', attempts)
}

/** Docker counts attempts only after a failure. */
const ending = (after: 'failure' | 'any', most: number): Life['restart'] => ({
  after,
  ...(after === 'failure' && most > 0 ? { most } : {}),
})

function readSignal(field: Field | undefined, interrupts: boolean): 'SIGTERM' | 'SIGINT' {
  if (!field) return interrupts ? 'SIGINT' : 'SIGTERM'
  const text = asText(field, 'SIGTERM')
  if (text === null || /^((SIG)?TERM|15)$/i.test(text)) return 'SIGTERM'
  if (!/^((SIG)?INT|2)$/i.test(text)) reportField(field, `a lab cannot send ${text}`, 'Write SIGTERM or SIGINT.')
  return 'SIGINT'
}
