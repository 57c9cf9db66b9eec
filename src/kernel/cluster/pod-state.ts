import type { ContainerExit, PodContainer, PodResponse } from '../../contract/cluster.ts'
import type { Ns } from '../../lib/time.ts'

/** How much of a container's output `kubectl logs` can show, in characters from its end. */
const LOG_LENGTH = 100_000

/** What the kernel keeps for a cluster. `data` belongs to the control plane. */
export interface ClusterState {
  data: unknown
  wake: { t: Ns; seq: number } | null
  /** What servers have stored on a volume, if that is more than files. */
  disks: Record<string, unknown>
}

/** What a process has in addition if it is a pod. */
export interface PodState {
  /** The container that runs or ran last. */
  container: PodContainer | null
  isRemoved: boolean
  cpuTime: Ns
  logs: { container: string; text: string }[]
  /** Commands of probes and hooks. A container runs one at a time: the first. */
  commands: { argv: string[]; timeout: Ns; token: string }[]
}

/** Something that the control plane must hear of. It does so in a step of its own, never inside another. */
export type ClusterNotice =
  | { what: 'wake' }
  | { what: 'start'; pod: string }
  | { what: 'exit'; pod: string; exit: ContainerExit }
  | { what: 'restart'; pod: string; at: Ns }
  | { what: 'outcome'; pod: string; token: string; error: string | null; response?: PodResponse }

export const isRemoved = ({ pod }: { pod?: PodState }): boolean => pod?.isRemoved === true

export function appendPodLog({ logs }: PodState, text: string): void {
  const log = logs.at(-1)
  if (!log) return
  log.text += text
  if (log.text.length > 2 * LOG_LENGTH) log.text = log.text.slice(-LOG_LENGTH).replace(/^.*\n/, '')
}

/** The volume on which a server in this container keeps its data: the first that it may write to. */
export const findDataVolume = ({ container }: PodState): string | undefined =>
  container?.service.volumes?.find(({ readOnly }) => !readOnly)?.name
