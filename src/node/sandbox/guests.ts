import { once } from 'node:events'
import { MessageChannel, receiveMessageOnPort, Worker, type MessagePort } from 'node:worker_threads'
import type { Process, ProcessFactory, StepResult } from '../../contract/process.ts'
import type { ProcessLimits } from '../../process/pyodide-process.ts'
import type { Guests } from '../../runtime/engine/isolated-services.ts'
import { readStep, type GuestCall, type GuestReply } from './guest-messages.ts'
import type { SharedCompilation } from './enter-sandbox.ts'

/**
 * Milliseconds that a call may take. The limits of a step are far below this, so only a guest that has taken over its
 * thread exceeds it.
 */
const TIMEOUT_MS = 60_000

/**
 * Runs untrusted services in a separate thread. A program that escapes from its interpreter into JavaScript finds
 * neither the kernel nor the judge there. The kernel waits for each step, so a run is the same as with everything in
 * one thread.
 */
export async function openGuests(compiled: SharedCompilation): Promise<Guests> {
  const signal = new Int32Array(new SharedArrayBuffer(4))
  const { port1, port2 } = new MessageChannel()
  const worker = new Worker(new URL('./guest.ts', import.meta.url), {
    workerData: { signal, port: port2, compiled },
    transferList: [port2],
  })
  await once(worker, 'message')
  const line = new Line(port1, signal)
  return {
    factory: (limits, call) => ({ create: (spec) => line.create(spec, limits, call) }),
    async close() {
      port1.close()
      await worker.terminate()
    },
  }
}

type Call = (request: string) => Promise<string>

/** The kernel thread's connection to the guests' thread. */
class Line {
  readonly #port: MessagePort
  readonly #signal: Int32Array
  #last = 0
  #isLost = false

  constructor(port: MessagePort, signal: Int32Array) {
    this.#port = port
    this.#signal = signal
  }

  create(spec: Parameters<ProcessFactory['create']>[0], limits: ProcessLimits, call?: Call): Process {
    const process = ++this.#last
    this.#call({ do: 'create', process, spec, limits, asks: call !== undefined })
    return {
      step: (now, inputs, clock) => {
        const step: GuestCall = { do: 'step', process, now, inputs, clock }
        return call ? this.#conversation(process, step, call) : readStep(this.#call(step))
      },
      checkpoint: () => {
        const image = ++this.#last
        return this.#call({ do: 'checkpoint', process, image }) === true ? image : null
      },
      restore: (image) => void this.#call({ do: 'restore', process, image: image as number }),
      takesBack: (image) => this.#call({ do: 'takesBack', process, image: image as number }) === true,
      leave: () => {
        const left = ++this.#last
        this.#call({ do: 'leave', process, left })
        return left
      },
      kill: () => void this.#call({ do: 'kill', process }),
    }
  }

  /** A step that may send requests. Other processes can run while one is answered. */
  async #conversation(process: number, step: GuestCall, call: Call): Promise<StepResult> {
    let reply = this.#exchange(step)
    while (reply.ask !== undefined)
      reply = this.#exchange({ do: 'answer', process, text: await call(String(reply.ask)) })
    return readStep(reply.result)
  }

  #call(call: GuestCall): unknown {
    return this.#exchange(call).result
  }

  /** Blocks until the reply arrives. */
  #exchange(call: GuestCall): GuestReply {
    if (this.#isLost) return { result: null }
    Atomics.store(this.#signal, 0, 0)
    this.#port.postMessage(call)
    for (;;) {
      const reply = receiveMessageOnPort(this.#port)?.message as GuestReply | undefined
      if (reply?.error !== undefined) throw new Error(String(reply.error))
      if (reply !== undefined) return reply
      if (Atomics.wait(this.#signal, 0, 0, TIMEOUT_MS) !== 'timed-out') continue
      this.#isLost = true
      throw new Error('its thread has stopped responding')
    }
  }
}
