import type { EventOf } from '../../contract/events.ts'
import type { LabService } from '../../contract/lab.ts'
import type { ServerSystem } from '../../contract/servers.ts'
import type { ExplainModule } from '../../lab/doctor/missing-modules.ts'
import { OF_THE_LAB } from '../../lab/doctor/packages.ts'
import { serverImage } from '../../lab/images/supported.ts'
import { formatCodeList } from '../../lab/problems.ts'

/** What a trial run has shown about the failure of a service. */
export interface Evidence {
  cause: EventOf<'problem'> | undefined
  exit: EventOf<'process.exit'> | undefined
  /** The last exception that it printed, and the file that raised it. */
  lastError: string
  raisedIn: string
  /** The hosts on the internet that it has tried before it ended, or responded with an error. */
  outside: readonly string[]
  /** The servers that have refused it at a port. */
  refusals: readonly { system: ServerSystem | undefined; port: number }[]
}

/** As Python words it. */
const MISSING_MODULE = /No module named '([\w.]+)/
/**
 * The lab's own Python, and the errors with which it refuses what Linux or a real package would do. The numbers are
 * Emscripten's for EAFNOSUPPORT, ENETUNREACH and ENOSYS.
 */
const OF_THE_SANDBOX = /\/faultline\.zip\/|\/cryptography\/_lacking\.py$/
const REFUSAL = /^(NotImplementedError|[\w.]*LackingServiceError|OSError: \[Errno (5|40|52)\])/
/** How botocore words the response to a call that the lab's AWS lacks. */
const NOT_IN_AWS = /An error occurred \((NotImplemented|501)\)/
/** The codes of the problems that report a limit. */
const LIMITS = ['shell', 'blocking-call']
const NOT_FOUND = 127

/** What real servers have at ports on which the lab's do not listen. */
const LACKING_PORTS: readonly [system: ServerSystem, port: number, what: string, instead: string][] = [
  ['rabbitmq', 15672, "RabbitMQ's management API", 'Declare exchanges and queues over AMQP, as aio-pika does'],
  ['nats', 8222, "NATS's monitoring API", 'Wait for port 4222 instead'],
  ['azurite', 10000, "Azure's Blob Storage", 'Keep the files on a volume'],
  ['azurite', 10002, "Azure's Table Storage", 'Use PostgreSQL or Redis'],
]

/** [P35] Says whose fault a failure is, the lab's or the project's; undefined if the evidence does not tell. */
export function assignBlame(
  service: LabService,
  { cause, exit, lastError, raisedIn, outside, refusals }: Evidence,
  explainModule: ExplainModule | undefined,
): string | undefined {
  const error = cause?.code === 'import-error' ? cause.message : lastError
  const module = MISSING_MODULE.exec(error)?.[1]
  if (module !== undefined) return explainModule?.(module)
  if (cause?.code === 'missing-file') return 'Unless a RUN line creates that file, the bug is in the project.'
  const isRefused = (OF_THE_SANDBOX.test(raisedIn) && REFUSAL.test(lastError)) || NOT_IN_AWS.test(lastError)
  if (isRefused || LIMITS.includes(cause?.code ?? '')) return OF_THE_LAB
  if (exit?.cause === 'limit')
    return 'The service is in an infinite loop, or needs more CPU than a lab allows and may still run with Docker.'
  if (exit?.code === NOT_FOUND && serverImage(service.image ?? ''))
    return `If ${service.image} has that command, this is a limit of the lab.`
  for (const [system, port, what, instead] of LACKING_PORTS)
    if (refusals.some((one) => one.system === system && one.port === port))
      return `The lab does not support ${what} (port ${port}). ${instead}. ${OF_THE_LAB}`
  return outside.length > 0
    ? `It tried to reach ${formatCodeList(outside)}, but a lab has no internet access. Make it start without that call.`
    : undefined
}
