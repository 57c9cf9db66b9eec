import type { ClusterHost, ContainerAction, PodContainer } from '../../contract/cluster.ts'
import { nsToMs, type Ns } from '../../lib/time.ts'
import { emit, processAt, drawRandom, schedule, unschedule, type Kernel } from '../kernel.ts'
import { exit, newProcess, stop } from '../lifecycle.ts'
import { startPodRequest } from '../net/http-client.ts'
import { replaceVolume } from '../volumes.ts'
import { runCommand } from './containers.ts'
import { notify } from './notify.ts'
import { findDataVolume, type ClusterNotice } from './pod-state.ts'

/** The kernel as a cluster's control plane sees it. Pods are added behind the other processes, so no index changes. */
export function clusterHost(k: Kernel): ClusterHost {
  const at = (pod: string): number => k.state.processes.findIndex((one) => one.name === pod && one.pod)
  const podOf = (pod: string) => k.state.processes[at(pod)]?.pod
  return {
    get now() {
      return k.state.now
    },
    get files() {
      return k.state.files
    },
    get data() {
      return k.state.cluster!.data
    },
    set data(data) {
      k.state.cluster!.data = data
    },
    epoch: k.request.epoch,
    lab: k.request.lab,
    random: (stream) => drawRandom(k, `cluster/${stream}`),
    wakeAt: (t) => wakeAt(k, t),
    emit: (kind, process, fields) => emit(k, kind, process, fields),
    addPod: (pod, workload) => addPod(k, at(pod), pod, workload),
    removePod: (pod) => removePod(k, at(pod)),
    startContainer: (pod, container) => startContainer(k, at(pod), container),
    stopContainer: (pod, grace) => stop(k, at(pod), grace),
    act: (pod, action, timeout, token) => act(k, at(pod), action, timeout, token),
    writeVolume: (name, files) => {
      replaceVolume(k, name, files)
      if (files === null) delete k.state.cluster!.disks[name]
    },
    cpuTime: (pod) => podOf(pod)?.cpuTime ?? 0,
    logs: (pod) => podOf(pod)?.logs ?? [],
  }
}

export function onNotice(k: Kernel, notice: ClusterNotice): void {
  const { plane, host } = k.cluster!
  switch (notice.what) {
    case 'wake':
      k.state.cluster!.wake = null
      return plane.wake(host)
    case 'start':
      return plane.onStart(host, notice.pod)
    case 'exit':
      return plane.onExit(host, notice.pod, notice.exit)
    case 'restart':
      return plane.onRestart(host, notice.pod, notice.at)
    case 'outcome':
      return plane.onOutcome(host, notice.pod, notice.token, notice.error, notice.response)
  }
}

function wakeAt(k: Kernel, wanted: Ns): void {
  const cluster = k.state.cluster!
  const t = Math.max(Math.ceil(wanted), k.state.now)
  if (cluster.wake && cluster.wake.t <= t) return
  if (cluster.wake) unschedule(k, cluster.wake.seq)
  cluster.wake = { t, seq: notify(k, { what: 'wake' }, t) }
}

/** A pod takes the place of an earlier one of the same name. */
function addPod(k: Kernel, known: number, name: string, workload: string): string {
  const { processes } = k.state
  const p =
    known >= 0 ? known : processes.push({ ...newProcess(name, workload, processes.length), phase: 'exited' }) - 1
  k.handles[p] ??= null
  const process = processAt(k, p)
  process.pod = { container: null, isRemoved: false, cpuTime: 0, logs: [], commands: [] }
  return process.ip
}

function removePod(k: Kernel, p: number): void {
  const process = processAt(k, p)
  process.spawnToken = -1
  if (process.phase === 'running') exit(k, p, 137, 'stop', 'its pod was deleted')
  Object.assign(process.pod!, { isRemoved: true, container: null, logs: [] })
}

function startContainer(k: Kernel, p: number, container: PodContainer): void {
  const process = processAt(k, p)
  const pod = process.pod!
  pod.container = container
  // The kubelet keeps the log of a container's previous start, and no earlier one.
  const earlier = pod.logs.filter((log) => log.container === container.name).slice(0, -1)
  pod.logs = [...pod.logs.filter((log) => !earlier.includes(log)), { container: container.name, text: '' }]
  for (const { name } of container.service.volumes ?? []) k.state.volumes[name] ??= {}
  const volume = findDataVolume(pod)
  if (volume !== undefined && container.service.broker) process.disk = k.state.cluster!.disks[volume]
  process.spawnToken = schedule(k, k.state.now, { kind: 'spawn', p, token: k.state.nextSeq })
}

function act(k: Kernel, p: number, action: ContainerAction, timeout: Ns, token: string): void {
  if (processAt(k, p).phase !== 'running') return
  if (action.kind === 'command') runCommand(k, p, { argv: action.argv, timeout, token })
  else startPodRequest(k, p, action, nsToMs(timeout), token)
}
