import type { Condition } from '../../../contract/kubernetes.ts'
import { timestamp } from '../state.ts'
import { isInit, type PodContext } from './worker.ts'

/** Derives a pod's conditions from its containers. Source: kubernetes/pkg/kubelet/status/generate.go. */
export function updateConditions(r: PodContext): void {
  const status = r.pod.status!
  const [{ name, ready }] = status.containerStatuses as [NonNullable<typeof status.containerStatuses>[number]]
  const unready =
    status.phase === 'Succeeded' || status.phase === 'Failed'
      ? { reason: status.phase === 'Failed' ? 'PodFailed' : 'PodCompleted' }
      : { reason: 'ContainersNotReady', message: `containers with unready status: [${name}]` }
  const condition = (type: string, holds: boolean, whyNot: Pick<Condition, 'reason' | 'message'> = {}): Condition => {
    const value = holds ? 'True' : 'False'
    const same = status.conditions?.find((one) => one.type === type && one.status === value)
    return {
      type,
      status: value,
      ...(holds ? {} : whyNot),
      lastTransitionTime: same?.lastTransitionTime ?? timestamp(r.c),
    }
  }
  status.conditions = [
    condition('PodReadyToStartContainers', r.worker.starts > 0 && r.worker.phase !== 'over'),
    condition('Initialized', !isInit(r), { reason: 'ContainersNotInitialized' }),
    condition('Ready', ready, unready),
    condition('ContainersReady', ready, unready),
    condition('PodScheduled', true),
  ]
}
