import { purgePod } from '../../../../src/servers/kubernetes/api-server.ts'
import { reconcile } from '../../../../src/servers/kubernetes/controllers/index.ts'
import { continueKubectl, runKubectl } from '../../../../src/servers/kubernetes/kubectl/index.ts'
import { newClusterState, timestamp, type Cluster } from '../../../../src/servers/kubernetes/state.ts'
import { markChanged, list } from '../../../../src/servers/kubernetes/store.ts'
import type { ClusterHost } from '../../../../src/contract/cluster.ts'
import type { EventOf } from '../../../../src/contract/events.ts'
import { DEFAULT_EPOCH } from '../../../../src/contract/run.ts'
import { nextFloat, seedStream } from '../../../../src/lib/random.ts'
import { FILES, statusFor } from '../../../../tools/kubernetes/kubectl/session.ts'

export interface Result {
  /** Undefined if the command waits for something that will never happen. */
  code: number | undefined
  stdout: string
  stderr: string
}

/** The API server and the controllers, with the same stand-in for a kubelet as the real ones had. */
export function bareCluster(): (args: string[]) => Result {
  const dice = seedStream(1, 'cluster')
  let result: Result
  let pods = 0
  let commands = 0
  const host = {
    now: 0,
    epoch: DEFAULT_EPOCH,
    files: FILES,
    random: () => nextFloat(dice),
    cpuTime: () => 0,
    logs: () => [],
    emit(kind: string, _process: string, { id, code, stdout, stderr }: EventOf<'kubectl'>) {
      if (kind === 'kubectl' && id === String(commands))
        result = { code, stdout: result.stdout + stdout, stderr: result.stderr + stderr }
    },
  }
  const c: Cluster = { state: newClusterState(), host: host as unknown as ClusterHost }

  function settle(): void {
    for (let version = -1; version !== c.state.version;) {
      version = c.state.version
      c.state.requeue = null
      reconcile(c)
      for (const pod of list(c, 'Pod')) {
        if (pod.metadata.deletionTimestamp) purgePod(c, pod.metadata.name)
        if (pod.status) continue
        pod.status = statusFor(pod, ++pods, timestamp(c))
        markChanged(c)
      }
    }
    continueKubectl(c)
  }

  return (args) => {
    result = { code: undefined, stdout: '', stderr: '' }
    host.now += 1e9
    runKubectl(c, { type: 'kubectl', id: String(++commands), args })
    settle()
    for (let turns = 0; result.code === undefined && c.state.requeue !== null && turns < 100; turns++) {
      host.now = Math.max(host.now, c.state.requeue)
      settle()
    }
    return result
  }
}
