import type { Volume } from '../../../contract/lab.ts'
import { parseQuantity, type Container } from '../../../contract/kubernetes.ts'
import { containerService } from '../../../lab/kubernetes/images.ts'
import { SECOND, type Ns } from '../../../lib/time.ts'
import { runsCommands } from './actions.ts'
import { orMissing } from './configuration.ts'
import { buildContainerEnv, expand } from './environment.ts'
import { mountVolumes } from './volumes.ts'
import { getCurrentContainer, report, getContainerStatus, type PodContext } from './worker.ts'

/** [KU6] Creating a container. Source: kubernetes/pkg/kubelet/kuberuntime/kuberuntime_container.go, startContainer. */

/** After a failure, the kubelet makes its next attempt this much later. */
const RETRY = 10 * SECOND

/** The back-off of restarts and of pulls: 10 s, doubled each time up to five minutes. */
export const nextBackOff = (last: Ns): Ns => Math.min(300 * SECOND, Math.max(10 * SECOND, 2 * last))

export function startContainer(r: PodContext): void {
  const { c, pod, worker } = r
  const container = getCurrentContainer(r)
  worker.due = c.host.now + RETRY
  const volumes = orMissing(() => mountVolumes(r))
  if ('missing' in volumes) return report(r, 'Warning', 'FailedMount', volumes.missing)
  const variables = orMissing(() => buildContainerEnv(c, pod, container))
  if ('missing' in variables) return fail(r, 'CreateContainerConfigError', variables.missing)
  const built = containerService(
    c.host.files,
    c.host.lab.cluster!.images,
    worker.workload,
    withExpanded(container, variables.value),
    Object.fromEntries(variables.value),
  )
  if ('error' in built) return failPull(r, container.image, built.error)
  report(r, 'Normal', 'Pulled', `Container image "${container.image}" already present on machine`)
  report(r, 'Normal', 'Created', `Created container: ${container.name}`)
  Object.assign(worker, { phase: 'starting', due: null, starts: worker.starts + 1, pullBackOff: 0, restartAt: null })
  c.host.startContainer(pod.metadata.name, {
    name: container.name,
    service: {
      ...built.service,
      ...(volumes.value.length > 0 ? { volumes: withCopied(volumes.value, built.service.volumes) } : {}),
    },
    cpuLimit: parseQuantity(container.resources?.limits?.['cpu'] ?? '') || null,
    runsCommands: runsCommands(container),
  })
}

const withExpanded = (container: Container, variables: Map<string, string>): Container => ({
  ...container,
  ...(container.command && { command: container.command.map((word) => expand(word, variables)) }),
  ...(container.args && { args: container.args.map((word) => expand(word, variables)) }),
})

export function setWaiting(r: PodContext, reason: string, message: string): void {
  const status = getContainerStatus(r)
  if (status.state.terminated) status.lastState = status.state
  status.state = { waiting: { reason, message } }
}

function fail(r: PodContext, reason: string, message: string): void {
  setWaiting(r, reason, message)
  report(r, 'Warning', 'Failed', `Error: ${reason === 'CreateContainerConfigError' ? message : reason}`)
}

function failPull(r: PodContext, image: string, error: string): void {
  const { c, worker } = r
  const isFirst = worker.pullBackOff === 0
  worker.pullBackOff = nextBackOff(worker.pullBackOff)
  worker.due = c.host.now + worker.pullBackOff
  report(r, 'Warning', 'Failed', `Failed to pull image "${image}": ${error}`)
  if (isFirst) fail(r, 'ErrImagePull', error)
  else fail(r, 'ImagePullBackOff', `Back-off pulling image "${image}": ErrImagePull: ${error}`)
}

/** What a Dockerfile copies into a server's image is mounted too, unless a volume of the pod hides it. */
const withCopied = (own: Volume[], copied: readonly Volume[] = []): Volume[] => [
  ...own,
  ...copied.filter(({ target }) => !own.some((one) => `${target}/`.startsWith(`${one.target}/`))),
]
