import type { WorldCommand } from '../../contract/commands.ts'
import type { LabEvent } from '../../contract/events.ts'
import type { Lab } from '../../contract/lab.ts'
import { SECOND } from '../../lib/time.ts'
import { billSince } from './bill.ts'
import { ClusterControl } from './cluster.ts'
import { queryEvents } from './event-query.ts'
import { History } from './history.ts'
import { readFault } from './read-fault.ts'
import { CheckMistake, WorldEnded, type JudgeRequest, type RequestOf } from './judge-protocol.ts'
import { collectProcessOutput } from './wait-until-ready.ts'
import { assertBroker, countConsumerLag, publish } from './brokers.ts'
import { isRunning, resolveLogSources, resolveProcesses, stopService, waitReady } from './service-control.ts'
import { RequestSender } from './request-sender.ts'
import type { LabWorld } from './advance-time.ts'

type WorldRequest = Exclude<
  JudgeRequest,
  {
    op:
      | 'collected'
      | 'broken'
      | 'alive'
      | 'ready'
      | 'started'
      | 'finished'
      | 'unseen_seed'
      | 'open'
      | 'experiment'
      | 'run_tests'
      | 'every_order'
      | 'random_faults'
      | 'next_world'
      | 'keep_world'
      | 'show_world'
      | 'test_rules'
      | 'image'
      | 'next'
      | 'generate'
      | 'limits'
      | 'note'
      | 'undecided'
  }
>

/**
 * Serves the `lab` fixture of one check. Each call does one thing in the check's world and lets time pass as far as
 * necessary.
 */
export class LabApi {
  readonly world: LabWorld
  readonly #lab: Lab
  readonly #requests: RequestSender
  readonly #history: History
  readonly #cluster: ClusterControl
  /** Prefix for the names of its faults and requests, in case others use the same world. */
  readonly #prefix: string
  #faults = 0

  constructor(world: LabWorld, lab: Lab, prefix = '') {
    this.world = world
    this.#lab = lab
    this.#prefix = prefix
    this.#requests = new RequestSender(world, `${prefix}check`)
    this.#history = new History(world)
    this.#cluster = new ClusterControl(world, lab, `${prefix}kubectl`)
  }

  onEvent(event: LabEvent): void {
    this.#requests.onEvent(event)
    this.#cluster.onEvent(event)
  }

  async serve(request: WorldRequest): Promise<Record<string, unknown>> {
    if (this.world.ended) throw new WorldEnded(this.world.ended.detail)
    const answer = await this.#do(request)
    return { now: this.world.now, ...answer }
  }

  async #do(request: WorldRequest): Promise<Record<string, unknown>> {
    const { world } = this
    switch (request.op) {
      case 'sleep':
        await this.#sleep(request.seconds)
        return {}
      case 'send':
        return { responses: await this.#requests.send(request) }
      case 'at_once':
        return { responses: await this.#requests.sendAtOnce(request.requests) }
      case 'dispatch':
        this.#requests.sendAndForget(request)
        return {}
      case 'drain':
        return { isDrained: await this.#requests.drain(request.within) }
      case 'exchanges':
        return { exchanges: this.#history.exchanges(request) }
      case 'long_body':
        return { text: this.#requests.longBodies.find(world.log.events[request.seq]) }
      case 'disturbances':
        return { disturbances: this.#history.disturbances() }
      case 'kubectl':
        return { result: await this.#cluster.kubectl(request) }
      case 'deploy':
        return this.#cluster.deploy(request, this.#requests)
      case 'arm':
        return { id: await this.#arm(request) }
      case 'clear':
        await this.#clear(request.id)
        return {}
      case 'publish':
        publish(world, this.#lab, request)
        return {}
      case 'lag':
        return { lag: countConsumerLag(world, this.#lab, request) }
      case 'replay':
        assertBroker(world, this.#lab, request.process)
        world.apply({ type: 'replay', process: request.process, from: request.from })
        return {}
      case 'crash':
        resolveProcesses(world, request.process)
        await this.#apply({ type: 'crash', process: request.process })
        return {}
      case 'stop':
        await stopService(world, request.process)
        return {}
      case 'restart':
        resolveProcesses(world, request.process)
        await this.#apply({ type: 'restart', process: request.process })
        return {}
      case 'wait_ready':
        return { problem: await waitReady(world, this.#lab, request.process, request.within) }
      case 'running':
        return { running: isRunning(world, request.process) }
      case 'logs':
        return { text: collectProcessOutput(world.log.events, resolveLogSources(world, request.process)) }
      case 'bill':
        return { bill: billSince(world, this.#lab, request) }
      case 'events':
        return { events: queryEvents(world, request) }
    }
  }

  async #sleep(seconds: number): Promise<void> {
    await this.world.runUntil(this.world.now + Math.round(seconds * SECOND))
    if (this.world.ended) throw new WorldEnded(this.world.ended.detail)
  }

  async #apply(command: WorldCommand): Promise<void> {
    this.world.apply(command)
    await this.world.applied?.()
  }

  async #arm({ spec, scope, id: given }: RequestOf<'arm'>): Promise<string> {
    const fault = readFault(spec, scope)
    const id = given ?? `${this.#prefix}${fault.spec.type}-${++this.#faults}`
    const before = this.world.log.events.length
    await this.#apply({ type: 'arm', id, ...fault })
    // With a misspelt service, a fault would have no effect.
    const problem = this.world.log.events
      .slice(before)
      .find((event) => event.kind === 'problem' && event.code === 'fault-scope')
    if (problem?.kind === 'problem') throw new CheckMistake(problem.message)
    return id
  }

  async #clear(id: string): Promise<void> {
    const last = this.world.log.events.findLast(
      (event) => (event.kind === 'fault.arm' || event.kind === 'fault.clear') && event.id === id,
    )
    if (last?.kind === 'fault.arm') await this.#apply({ type: 'clear', id })
  }
}
