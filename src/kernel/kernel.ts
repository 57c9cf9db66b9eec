import type { ClusterHost, ControlPlane } from '../contract/cluster.ts'
import type { EventKind, EventOf, LabEvent } from '../contract/events.ts'
import type { Lab, LabService } from '../contract/lab.ts'
import type { ObservedOutput, Process, ProcessFactory } from '../contract/process.ts'
import type { RunRequest } from '../contract/run.ts'
import type { SocketNews } from '../contract/sockets.ts'
import type { Ns } from '../lib/time.ts'
import type { OutsideWorld } from '../contract/outside-world.ts'
import type { Log } from './log.ts'
import { push, remove } from '../lib/priority-queue.ts'
import { nextFloat, seedStream } from '../lib/random.ts'
import { takeTripNotes } from './net/trip-notes.ts'
import type { KernelEventBody, ProcessState, State } from './state.ts'

export type WorldRequest = Pick<
  RunRequest,
  'lab' | 'seed' | 'epoch' | 'machinesDiffer' | 'limits' | 'files' | 'commands'
>

/** What every part of the kernel works on: the state, and the few things that are not data. */
export interface Kernel {
  state: State
  readonly request: WorldRequest
  readonly log: Log
  readonly factory: ProcessFactory
  readonly outside: OutsideWorld | undefined
  /** Called with the lab's data and events for connections from outside. It does not affect the run. */
  readonly onSocket: ((socket: number, news: SocketNews) => void) | undefined
  /**
   * Called with the complete answer to an `http` command if the log has only the beginning. It does not affect the run.
   */
  onBody: ((request: string, text: string) => void) | undefined
  /** [G40] While it is set, programs report what their own code does. Their processor time is then free. */
  observer?: ((observed: ObservedOutput) => void) | undefined
  /** [G60] No crash kills a process at this time, so that the observer sees what it would have done next. */
  sparesAt?: Ns | undefined
  /** Set if the lab has a cluster. */
  cluster?: { plane: ControlPlane; host: ClusterHost }
  /** The living processes, by their index in the state; null before a process is created and after it has ended. */
  readonly handles: (Process | null)[]
}

export function schedule(k: Kernel, t: Ns, body: KernelEventBody): number {
  const seq = k.state.nextSeq++
  push(k.state.queue, { t, seq, ...body })
  return seq
}

/** Cancels an event. Does nothing if it has already run. */
export function unschedule(k: Kernel, seq: number): void {
  remove(k.state.queue, seq)
}

type Fields<K extends EventKind> = Omit<EventOf<K>, 'seq' | 't' | 'process' | 'kind'>

export function emit<K extends EventKind>(k: Kernel, kind: K, process: string, fields: Fields<K>): void {
  const event = { seq: k.log.length, t: k.state.now, process, kind, ...fields } as unknown as LabEvent
  if (k.state.unwanted.length > 0) event.aside = { ...event.aside, unwanted: k.state.unwanted.splice(0) }
  if (k.state.samples.length > 0) event.aside = { ...event.aside, samples: k.state.samples.splice(0) }
  const trips = k.state.trips.length > 0 && takeTripNotes(k.state)
  if (trips) event.aside = { ...event.aside, trips }
  k.log.append(event)
}

/** The next number in [0, 1) of a named stream (SPEC T3). */
export function drawRandom(k: Kernel, stream: string): number {
  return nextFloat((k.state.streams[stream] ??= seedStream(k.state.seed, stream)))
}

export const processAt = (k: Kernel, p: number): ProcessState => k.state.processes[p] as ProcessState

export function getLabService(lab: Lab, name: string): LabService {
  const service = lab.services.find((s) => s.name === name)
  if (!service) throw new Error(`no service called "${name}" in the lab`)
  return service
}

/** What a process runs: its service, or the present container of a pod. */
export const getProcessService = (k: Kernel, { service, pod }: ProcessState): LabService =>
  pod ? (pod.container?.service ?? EMPTY_POD) : getLabService(k.request.lab, service)

const EMPTY_POD: LabService = {
  name: '',
  context: '',
  image: null,
  command: [],
  environment: {},
  ports: [],
  published: [],
  dependsOn: [],
  healthcheck: null,
  replicas: 0,
  networks: [],
}
