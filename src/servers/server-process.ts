import type { Inference } from '../contract/inference.ts'
import type { Clock, Process, ProcessInput, ProcessOutput, ProcessSpec, StepResult } from '../contract/process.ts'
import type { Ns } from '../lib/time.ts'
import { pop } from '../lib/priority-queue.ts'
import { nextUint32 } from '../lib/random.ts'
import { ProcessIo } from './server-io.ts'
import type { ServerState } from './server-state.ts'
import { isMessageBroker, type BrokerIo, type MessageBroker } from './message-broker.ts'
import { ServerExit, type SimulatedServer } from './server.ts'

/**
 * Runs a simulated server behind the process port, so links, crashes, hangs, clocks and checkpoints affect it as they
 * affect a program.
 */
export class ServerProcess<S> implements Process {
  #server: SimulatedServer<S, BrokerIo>
  #spec: ProcessSpec
  #inference: Inference | null
  #lua: WebAssembly.Module | null
  #memory: ServerState<S>

  constructor(
    server: SimulatedServer<S, BrokerIo>,
    spec: ProcessSpec,
    inference: Inference | null = null,
    lua: WebAssembly.Module | null = null,
  ) {
    this.#server = server
    this.#spec = spec
    this.#inference = inference
    this.#lua = lua
    this.#memory = firstMemory(spec)
  }

  step(now: Ns, inputs: ProcessInput[], clock?: Clock): StepResult {
    const memory = this.#memory
    const io = new ProcessIo(
      memory,
      now,
      this.#spec.epoch + (clock?.wall ?? 0),
      this.#spec.files,
      this.#inference,
      this.#lua,
    )
    try {
      for (const input of inputs) {
        take(this.#server, io, memory, this.#spec, input)
        if (io.ended) break
      }
      while (!io.ended && (memory.timers[0]?.t ?? Infinity) <= now) {
        const { what } = pop(memory.timers)!
        if ('out' in what) io.sendNow(what.out)
        else this.#server.timer(io, memory.inner, what.inner)
      }
    } catch (error) {
      if (!(error instanceof ServerExit)) throw error
      io.end(error)
    }
    return { outputs: io.outputs, deadline: memory.timers[0]?.t ?? null, ticks: costOf(io.outputs) }
  }

  checkpoint(): unknown {
    return structuredClone(this.#memory)
  }
  restore(checkpoint: unknown): void {
    this.#memory = structuredClone(checkpoint as ServerState<S>)
  }
  save(): unknown {
    return this.#memory
  }
  load(saved: unknown): void {
    this.#memory = saved as ServerState<S>
  }
  disk(orderly: boolean): unknown {
    return this.#memory.inner === null
      ? this.#spec.disk
      : structuredClone(this.#server.disk(this.#memory.inner, orderly))
  }
  kill(): void {}
}

function firstMemory<S>(spec: ProcessSpec): ServerState<S> {
  const dice: ServerState<S>['dice'] = [...spec.entropy]
  const faultDice: ServerState<S>['dice'] = [nextUint32(dice), nextUint32(dice), nextUint32(dice), nextUint32(dice)]
  // The state before the start. Only `start` may be called with it.
  return {
    inner: null as S,
    timers: [],
    nextTimer: 1,
    dice,
    faultDice,
    faults: [],
    links: new Map(),
    files: new Map(),
    nextFd: 1,
  }
}

/** The processor time of a step, which a slow processor multiplies: about 50 microseconds for each output. */
const costOf = (outputs: ProcessOutput[]): number => 5 * outputs.length

function take<S>(
  server: SimulatedServer<S, BrokerIo>,
  io: ProcessIo,
  memory: ServerState<S>,
  spec: ProcessSpec,
  input: ProcessInput,
): void {
  const state = memory.inner
  switch (input.kind) {
    case 'start':
      memory.inner = server.start(io, spec, structuredClone(spec.disk))
      return
    case 'accepted':
      memory.links.set(input.fd, {
        port: input.port,
        peer: input.from ?? input.peer.host,
        address: input.peer,
        open: true,
        sent: 0,
        draining: false,
        lastAt: 0,
      })
      server.opened(io, state, input.fd, input.port)
      return
    case 'connected':
    case 'connect_failed':
      if (input.kind === 'connect_failed') memory.links.delete(input.fd)
      // The server may have closed it meanwhile.
      if (input.kind === 'connect_failed' || memory.links.has(input.fd))
        server.connected?.(io, state, input.fd, input.kind === 'connected', 'errno' in input ? input.errno : undefined)
      return
    case 'data':
      if (io.isOpen(input.fd)) server.data(io, state, input.fd, input.bytes)
      return
    case 'eof':
    case 'reset':
      // A server closes a connection as soon as the other end has stopped sending.
      if (!io.isOpen(input.fd)) return
      if (input.kind === 'eof') io.close(input.fd)
      else io.forget(input.fd)
      server.closed(io, state, input.fd, input.kind === 'reset' ? input.errno : undefined)
      return
    case 'drained':
      if (io.relieved(input.fd)) server.drained?.(io, state, input.fd)
      return
    case 'publish':
    case 'replay':
    case 'fault':
    case 'fault_over':
      if (isMessageBroker(server)) command(server, io, memory, input)
      return
    case 'signal':
      server.stopping?.(io, state)
      io.exit(0, 'SIGTERM: shut down')
      return
    case 'resolved':
      if (!memory.links.has(input.id)) server.found?.(io, state, input.id, input.error ? null : input.addresses)
      else if (!io.dial(input.id, input.addresses[0])) server.connected?.(io, state, input.id, false)
      return
    case 'file':
      if (input.bytes === null) memory.files.delete(input.path)
      else memory.files.set(input.path, input.bytes)
      if (memory.inner !== null) server.filesChanged?.(io, state)
      return
    case 'environment_gone': {
      const { kind: _, ...gone } = input
      server.environmentGone?.(io, state, gone)
      return
    }
    case 'limit':
    case 'call_errors':
    case 'switches':
    case 'observe':
    case 'breakpoints':
  }
}

/** Handles the inputs that only message brokers get. */
function command<S>(
  broker: MessageBroker<S>,
  io: ProcessIo,
  memory: ServerState<S>,
  input: Extract<ProcessInput, { kind: 'publish' | 'replay' | 'fault' | 'fault_over' }>,
): void {
  const state = memory.inner
  switch (input.kind) {
    case 'publish':
      return broker.publish(io, state, input.message)
    case 'replay':
      return broker.replay(io, state, input.from)
    case 'fault':
      memory.faults = [...memory.faults.filter((fault) => fault.id !== input.id), { id: input.id, spec: input.spec }]
      return broker.fault(io, state, input.id, input.spec)
    case 'fault_over': {
      const fault = memory.faults.find((fault) => fault.id === input.id)
      memory.faults = memory.faults.filter((one) => one !== fault)
      if (fault) broker.faultOver?.(io, state, fault.id, fault.spec)
    }
  }
}
