import type { ServerSystem } from '../../contract/servers.ts'
import { baseName } from '../../shell/system/disk.ts'
import { readCommand, type Container } from '../shell/read-command.ts'
import { serverImage } from './supported.ts'

/**
 * The programs that start each server, without `.sh`. The images of the first group run whatever their command names.
 * Those of the second pass it to their server, so only another entry point replaces that.
 */
const BY_COMMAND: Partial<Record<ServerSystem, RegExp>> = {
  kafka: /^kafka-(server-start|run-class)$|^kafka\.Kafka$/,
  zookeeper: /^(zkServer|zookeeper-server-start)$/,
  rabbitmq: /^rabbitmq-server$/,
  redis: /^(redis|redis-stack|valkey)-(server|sentinel)$/,
  postgres: /^(postgres|postmaster|pg_ctl)$/,
  nginx: /^nginx(-debug)?$/,
  nats: /^(nats-server|gnatsd)$/,
  azurite: /^azurite/,
  triton: /^tritonserver$/,
  mlserver: /^mlserver$/,
}
const BY_ENTRY_POINT =
  /^(prometheus|alertmanager|grafana(-server)?|otelcol.*|jaeger.*|all-in-one.*|k6|localstack.*|moto_server|java|mailpit|mailhog|mailcatcher|tensorflow_model_server)$/i
/** The scripts with which images start their servers, such as /etc/confluent/docker/run. */
const START_SCRIPT = /^(run(-all)?|launch|start([-_].+)?|.*entrypoint)$/

/** What a container starts. `entrypoint` is null if it is the image's own. */
export interface Start {
  entrypoint: readonly string[] | null
  command: readonly string[]
  /** Whether the container declares a port. This decides if its script cannot be read. */
  hasPorts: boolean
}

/** [P41] Whether a container of a server's image runs something else than that server. */
export function isJob(image: string, { entrypoint, command, hasPorts }: Start, container: Container): boolean {
  const server = serverImage(image)
  if (!server) return false
  const own = BY_COMMAND[server.system]
  const words = [...(entrypoint ?? []), ...command]
  // The images take options, or a file of settings, as those of their server.
  if (words.length === 0 || (entrypoint === null && (!own || /^-|\.conf$/.test(words[0]!)))) return false
  const { programs, commands, remarks } = readCommand(words, container, { line: 1 }, true)
  const lacksScript = remarks.some(({ isMissingFile }) => isMissingFile)
  if (lacksScript && hasPorts) return false
  const launched = (programs?.map(({ argv }) => argv) ?? [words]).map(([program = '']) => nameOf(program))
  const named = lacksScript ? words.flatMap((word) => word.split(/\s+/)).filter((word) => word.includes('/')) : []
  return !(
    [...launched, ...named.map(nameOf)].some((name) => START_SCRIPT.test(name)) ||
    [...launched, ...commands.map(nameOf)].some((name) => (own ?? BY_ENTRY_POINT).test(name))
  )
}

const nameOf = (program: string): string => baseName(program).replace(/\.sh$/, '')
