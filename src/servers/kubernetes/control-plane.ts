import type { ClusterHost, ControlPlane } from '../../contract/cluster.ts'
import { readManifests } from '../../lab/kubernetes/manifests.ts'
import { ApiError, apply } from './api-server.ts'
import { reconcile } from './controllers/index.ts'
import { syncIngresses } from './ingress-controller.ts'
import { continueKubectl, runKubectl } from './kubectl/index.ts'
import { nextSync, onExit, onOutcome, onRestart, onStart, syncPods } from './kubelet/index.ts'
import { logPods } from './pod-events.ts'
import { listPublishedPorts, resolve, route, syncRules, watchEndpoints } from './proxy.ts'
import { newClusterState, type Cluster, type ClusterState } from './state.ts'
import { findRolloutBlocker } from './rollout-blockers.ts'

/** No real change needs as many rounds. Two controllers that fight over the same pods would never end. */
const ROUNDS = 1000

const clusterOf = (host: ClusterHost): Cluster => ({ state: (host.data ??= newClusterState()) as ClusterState, host })

/** Kubernetes for the kernel. Each thing that happens changes some objects, and then all components catch up. */
export const controlPlane: ControlPlane = {
  boot: (host) => change(host, applyManifests),
  wake: (host) => change(host, () => {}),
  kubectl: (host, command) => change(host, (c) => runKubectl(c, command)),
  onStart: (host, pod) => change(host, (c) => onStart(c, pod)),
  onExit: (host, pod, exit) => change(host, (c) => onExit(c, pod, exit)),
  onRestart: (host, pod, at) => change(host, (c) => onRestart(c, pod, at)),
  onOutcome: (host, pod, token, error, response) => change(host, (c) => onOutcome(c, pod, token, error, response)),
  resolve: (host, name) => resolve(clusterOf(host), name),
  route: (host, address, port) => route(clusterOf(host), address, port),
  published: (host) => listPublishedPorts(clusterOf(host)),
  unsettled: (host, workload) => findRolloutBlocker(clusterOf(host), workload),
}

function applyManifests(c: Cluster): void {
  const { host } = c
  const { objects, problems } = readManifests(host.files, host.lab.cluster!.manifests)
  const complain = (message: string, file: string, line: number): void =>
    host.emit('problem', '', { code: 'manifest', message, file, line })
  for (const { file, line, message, help } of problems) complain(`${message}. ${help}`, file, line)
  for (const { object, given, file, line } of objects) {
    try {
      apply(c, object, given)
    } catch (error) {
      if (!(error instanceof ApiError)) throw error
      complain(error.message, file, line)
    }
  }
}

function change(host: ClusterHost, act: (c: Cluster) => void): void {
  const c = clusterOf(host)
  const { state } = c
  const first = state.version
  // Most calls are for a probe and change nothing. The controllers then have no need to run.
  let seen = state.requeue !== null && state.requeue <= host.now ? -1 : state.version
  act(c)
  syncPods(c)
  for (let round = 0; round < ROUNDS; round++) {
    if (seen === state.version) continueKubectl(c)
    if (seen === state.version) break
    seen = state.version
    state.requeue = null
    reconcile(c)
    syncPods(c)
  }
  if (state.version !== first) {
    logPods(c)
    watchEndpoints(c)
  }
  const next = Math.min(syncRules(c), nextSync(c), state.requeue ?? Infinity)
  syncIngresses(c)
  if (next < Infinity) host.wakeAt(next)
}
