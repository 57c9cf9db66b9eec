import type { FunctionSettings } from '../../contract/functions.ts'
import { plans } from '../../contract/functions.ts'
import type { LabService } from '../../contract/lab.ts'
import { readDuration } from '../yaml/duration-field.ts'
import { asFlag, asInteger, asMap, asText, createField, reportField, type Field } from '../yaml/fields.ts'
import { formatCodeList, findClosestName } from '../problems.ts'
import type { Variables } from '../compose/interpolate.ts'
import type { LabFiles } from '../compose/compose-files.ts'
import type { MapTree } from '../yaml/tree.ts'
import { readNestedSettings } from '../sam/properties.ts'
import { AZURE_HOST } from './azure-image.ts'
import { checkGoogleLimits, readVcpus } from './google-limits.ts'
import { readSimulationSettings } from './platform.ts'

const KEYS = [
  'cloud',
  'plan',
  'timeout',
  'concurrency',
  'cpu',
  'min_instances',
  'max_instances',
  'retry',
  'modelled',
  'cold_start',
]
const EXAMPLE = 'x-function: {max_instances: 3, concurrency: 10}'
const DAY_S = 86_400
const MB = 1024 * 1024

/** What a platform assumes where nothing is set: memory in MB, and the time for a request in ms. */
const DEFAULTS = {
  google: { memoryMb: 256, timeoutMs: 60_000 },
  cloudRun: { memoryMb: 512, timeoutMs: 300_000 },
  azure: { memoryMb: 2048, timeoutMs: 230_000 },
  consumption: { memoryMb: 1536, timeoutMs: 230_000 },
}

/**
 * Where a function's program comes from. `hasTimers`: whether one of its files has a trigger for a timer or a queue.
 */
export interface FunctionProgram extends Pick<LabService, 'command' | 'programs'> {
  memory: number | undefined
  hasTimers: () => boolean
}

/**
 * Reads `x-function`, with which a service runs as a function on Google Cloud or Azure: in instances that come and go.
 * Null if it is not there.
 */
export function readCloudFunction(
  service: Field,
  map: MapTree,
  { command, programs, memory, hasTimers }: FunctionProgram,
): Pick<LabService, 'function' | 'broker'> | null {
  const entry = map.entries.get('x-function')
  if (!entry) return null
  const field = createField(service.key, 'x-function', entry, service.problems)
  const isEmpty = field.value.kind === 'scalar' && field.value.value === null
  const inside = isEmpty ? null : asMap(field, EXAMPLE)
  const get = (name: string): Field | undefined => {
    const found = inside?.entries.get(name)
    return found && createField(field.key, name, found, field.problems)
  }
  for (const [name, one] of inside?.entries ?? [])
    if (!KEYS.includes(name))
      reportField(
        createField(field.key, name, one, field.problems),
        `\`${name}\` is not a function setting`,
        `${findClosestName(name, KEYS) ? `Did you mean \`${findClosestName(name, KEYS)}\`? ` : ''}There are ${formatCodeList(KEYS)}.`,
      )
  const argv = programs?.at(-1)?.argv ?? command
  const cloud =
    oneOf(get('cloud'), ['google', 'azure'] as const) ??
    (['func', AZURE_HOST.program].includes(argv[0] ?? '') ? 'azure' : 'google')
  const plan = oneOf(get('plan'), plans[cloud])
  // Any other server than Google's framework is a service on Cloud Run, not a function.
  const isCloudRun = cloud === 'google' && plan !== 'gen1' && !/functions[-_]framework/.test(argv.join(' '))
  const { memoryMb, timeoutMs } = DEFAULTS[plan === 'consumption' ? plan : isCloudRun ? 'cloudRun' : cloud]
  const number = (name: string, least: number, most: number): number | undefined => {
    const given = get(name)
    return (given && asInteger(given, least, most)) ?? undefined
  }
  const [perEnvironment, provisioned, reserved] = [
    number('concurrency', 1, 1000),
    number('min_instances', 0, 1000),
    number('max_instances', 1, 3000),
  ]
  const retry = get('retry')
  const simulation = readSimulationSettings(readNestedSettings(field))
  const settings: FunctionSettings = {
    cloud,
    handler: argv.join(' '),
    memoryMb: memory === undefined ? memoryMb : Math.max(1, Math.floor(memory / MB)),
    timeoutMs: readDuration(get('timeout'), timeoutMs),
    packageBytes: 0,
    ...(plan ? { plan } : {}),
    ...(perEnvironment === undefined ? {} : { perEnvironment }),
    ...(provisioned ? { provisioned } : {}),
    ...(reserved === undefined ? {} : { reserved }),
    ...(retry && asFlag(retry) ? { asynchronous: { maxAgeS: plan === 'gen1' ? 7 * DAY_S : DAY_S } } : {}),
    ...(cloud === 'azure' && !simulation.modelled && hasTimers() ? { listens: true as const } : {}),
    ...simulation,
  }
  if (cloud === 'google') checkGoogleLimits(settings, get)
  const vcpus = readVcpus(settings, get, isCloudRun)
  return {
    function: { ...settings, ...(vcpus === undefined ? {} : { vcpus }) },
    broker: cloud === 'google' ? 'google-functions' : 'azure-functions',
  }
}

/** The service as Docker runs it, which ignores `x-function`. */
export function asContainer(service: LabService): LabService {
  if (service.function === undefined || service.function.cloud === 'aws') return service
  const { function: _function, broker: _broker, ...container } = service
  return container
}

/** The port on which the platform takes requests. */
export const platformPort = ({ broker }: Pick<LabService, 'broker'>, environment: Variables): number =>
  /^\d+$/.test(environment['PORT'] ?? '')
    ? Number(environment['PORT'])
    : broker === 'google-functions'
      ? 8080
      : AZURE_HOST.port

function oneOf<T extends string>(field: Field | undefined, allowed: readonly T[]): T | null {
  const text = field ? asText(field, allowed[0]!) : null
  if (!field || text === null) return null
  return (
    allowed.find((one) => one === text) ??
    reportField(field, `"${text}" is not one of ${formatCodeList(allowed)}`, `For example: ${allowed[0]}`)
  )
}

/** Whether an Azure function in these folders waits for a timer or a queue. */
export const hasTimers = (files: LabFiles, folders: readonly string[]): boolean =>
  Object.entries(files).some(
    ([path, text]) =>
      path.endsWith('.py') &&
      typeof text === 'string' &&
      folders.some((folder) => folder === '' || path.startsWith(`${folder}/`)) &&
      /^[ \t]*@\w+\.(timer_trigger|schedule|queue_trigger)\(/m.test(text),
  )
