import type { EventOf, Lab, LabEvent, LabService } from '../../../shared/stores/contract.ts'

/** A pod as a service of its own, so that whatever finds a process's service by its name finds a pod's too. */
export interface PodService extends LabService {
  pod?: { workload: string; isDeleted: boolean }
}

export interface LabWithPods extends Lab {
  services: PodService[]
}

const known = new WeakMap<readonly LabEvent[], { lab: Lab; read: number; whole: LabWithPods }>()

/** Adds the pods that a log has had so far to its lab. Returns the same object until one is created or deleted. */
export function withPods(lab: Lab | null, events: readonly LabEvent[]): LabWithPods | null {
  if (!lab?.cluster) return lab
  let state = known.get(events)
  if (state?.lab !== lab) known.set(events, (state = { lab, read: 0, whole: lab }))
  for (; state.read < events.length; state.read++) {
    const event = events[state.read]!
    if (event.kind !== 'cluster.pod') continue
    const { services } = state.whole
    const before = services.find(({ name, pod }) => pod && name === event.process)
    if (before?.pod!.isDeleted !== (event.status === 'Deleted'))
      state.whole = { ...lab, services: [...services.filter((one) => one !== before), ...serviceOf(lab, event)] }
  }
  return state.whole
}

function serviceOf(lab: Lab, { process, workload, image, status }: EventOf<'cluster.pod'>): PodService[] {
  const declared = lab.services.find((one) => one.workload && one.name === workload)
  const [name, tag] = image.split('/').at(-1)!.split(':')
  const built = (folder: string) => lab.cluster!.images.find(({ context }) => context.split('/').at(-1) === folder)
  const like = built(`${name}-${tag}`) ?? built(name!) ?? declared
  if (!like) return []
  const pod = { workload, isDeleted: status === 'Deleted' }
  return [{ ...like, name: process, replicas: 1, workload: declared?.workload ?? 'Pod', pod }]
}

/** The services whose processes exist: those of a Compose file, and pods instead of their workloads. */
export const presentServices = (lab: LabWithPods | null): PodService[] =>
  (lab?.services ?? []).filter(({ workload, pod }) => (pod ? !pod.isDeleted : !workload))
