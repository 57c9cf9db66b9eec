import type { ContainerAction } from '../../../contract/cluster.ts'
import type { Container, ContainerProbe, LifecycleHandler } from '../../../contract/kubernetes.ts'
import { resolveContainerPort } from './worker.ts'

type Handler = Pick<ContainerProbe, 'exec' | 'httpGet' | 'tcpSocket' | 'grpc'>

/** What a probe or a hook does. A port name that the container lacks gives the kubelet's error instead. */
export function toContainerAction(
  container: Container,
  { exec, httpGet, tcpSocket, grpc }: Handler,
): ContainerAction | string {
  if (exec) return { kind: 'command', argv: exec.command }
  if (grpc) return { kind: 'grpc', port: grpc.port, service: grpc.service ?? '' }
  const wanted = (httpGet ?? tcpSocket)?.port ?? ''
  const port = resolveContainerPort(container, wanted)
  if (port === undefined) return `strconv.Atoi: parsing "${wanted}": invalid syntax`
  if (!httpGet) return { kind: 'tcp', port }
  const headers = (httpGet.httpHeaders ?? []).map(({ name, value }): [string, string] => [name, value])
  return { kind: 'http', port, path: httpGet.path.replace(/^\/?/, '/'), headers }
}

/** The seconds of a hook that only sleeps, be it by a command; null for any other. */
export function parseSleepSeconds({ sleep, exec }: LifecycleHandler): number | null {
  const line = exec?.command.join(' ') ?? ''
  const seconds = /^(?:(?:\/bin\/)?(?:ba)?sh -c )?(?:(?:\/usr)?\/bin\/)?sleep (\d+(?:\.\d+)?)s?$/.exec(line)?.[1]
  return sleep?.seconds ?? (seconds === undefined ? null : Number(seconds))
}

export const runsCommands = ({ startupProbe, readinessProbe, livenessProbe, lifecycle }: Container): boolean =>
  [startupProbe, readinessProbe, livenessProbe].some((probe) => probe?.exec) ||
  (lifecycle?.preStop?.exec !== undefined && parseSleepSeconds(lifecycle.preStop) === null)
