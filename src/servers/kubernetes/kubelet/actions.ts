import type { ContainerAction } from '../../../contract/cluster.ts'
import type { Container, ContainerProbe, LifecycleHandler } from '../../../contract/kubernetes.ts'
import { containerOf, portOf, type Running } from './worker.ts'
import { callErrorOf } from '../../../contract/call-error-kinds.ts'

type Handler = Pick<ContainerProbe, 'exec' | 'httpGet' | 'tcpSocket'>

/** What a probe or a hook does. A port name that the container lacks gives the kubelet's error instead. */
export function actionOf(container: Container, { exec, httpGet, tcpSocket }: Handler): ContainerAction | string {
  if (exec) return { kind: 'command', argv: exec.command }
  const wanted = (httpGet ?? tcpSocket)?.port ?? ''
  const port = portOf(container, wanted)
  if (port === undefined) return `strconv.Atoi: parsing "${wanted}": invalid syntax`
  if (!httpGet) return { kind: 'tcp', port }
  const headers = (httpGet.httpHeaders ?? []).map(({ name, value }): [string, string] => [name, value])
  return { kind: 'http', port, path: httpGet.path.replace(/^\/?/, '/'), headers }
}

/** The seconds of a hook that only sleeps, be it by a command; null for any other. */
export function sleepOf({ sleep, exec }: LifecycleHandler): number | null {
  const line = exec?.command.join(' ') ?? ''
  const seconds = /^(?:(?:\/bin\/)?(?:ba)?sh -c )?(?:(?:\/usr)?\/bin\/)?sleep (\d+(?:\.\d+)?)s?$/.exec(line)?.[1]
  return sleep?.seconds ?? (seconds === undefined ? null : Number(seconds))
}

export const runsCommands = ({ startupProbe, readinessProbe, livenessProbe, lifecycle }: Container): boolean =>
  [startupProbe, readinessProbe, livenessProbe].some((probe) => probe?.exec) ||
  (lifecycle?.preStop?.exec !== undefined && sleepOf(lifecycle.preStop) === null)

/** The kernel's reason for a failure, in the kubelet's words. */
export function failureOf(r: Running, handler: Handler, error: string): string {
  const action = actionOf(containerOf(r), handler)
  if (typeof action === 'string' || action.kind === 'command') return error
  const status = /^status (\d+)$/.exec(error)?.[1]
  if (status) return `HTTP probe failed with statuscode: ${status}`
  const address = `${r.pod.status!.podIP}:${action.port}`
  const kind = callErrorOf(error)?.cause
  const cause =
    kind === 'refused'
      ? `dial tcp ${address}: connect: connection refused`
      : kind === 'timed out'
        ? 'context deadline exceeded (Client.Timeout exceeded while awaiting headers)'
        : kind === 'reset'
          ? 'read: connection reset by peer'
          : 'EOF'
  return action.kind === 'http' ? `Get "http://${address}${action.path}": ${cause}` : cause
}
