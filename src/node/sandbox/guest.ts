import { parentPort, workerData, type MessagePort } from 'node:worker_threads'
import type { Process, ProcessSpec } from '../../contract/process.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { createProcessFactory } from '../../process/factory.ts'
import type { GuestCall, GuestReply } from './guest-messages.ts'
import { openInterpreters, type SharedCompilation } from './enter-sandbox.ts'
import { toMachineFailure } from '../../contract/machine-failure.ts'

/** The thread that runs a learner's services during grading. The kernel and the judge run in another thread. */
const { signal, port, compiled } = workerData as { signal: Int32Array; port: MessagePort; compiled: SharedCompilation }

const { pool, platform } = await openInterpreters(() => {}, compiled)
// Code that escapes from Python into JavaScript must not reach functions that affect the whole process.
for (const way of [
  'getBuiltinModule',
  'kill',
  'abort',
  'dlopen',
  'reallyExit',
  '_linkedBinding',
  '_kill',
  '_debugProcess',
])
  Reflect.deleteProperty(process, way)

const processes = new Map<number, Process>()
const images = new Map<number, unknown>()
const leftBehind = new Map<number, unknown>()
/** Requests that wait for their answer, by process. */
const asked = new Map<number, (text: string) => void>()

const withLeft = (spec: ProcessSpec): ProcessSpec =>
  spec.left === undefined ? spec : { ...spec, left: leftBehind.get(spec.left as number) }

async function doIt(call: Exclude<GuestCall, { do: 'answer' }>): Promise<unknown> {
  if (call.do === 'create') {
    const ask = (request: string): Promise<string> =>
      new Promise((resolve) => {
        asked.set(call.process, resolve)
        reply({ ask: request })
      })
    processes.set(
      call.process,
      await createProcessFactory(pool, platform, { limits: call.limits, ...(call.asks ? { call: ask } : {}) }).create(
        withLeft(call.spec),
      ),
    )
    return null
  }
  const process = processes.get(call.process)!
  switch (call.do) {
    case 'step':
      return process.step(call.now, call.inputs, call.clock)
    case 'checkpoint': {
      const image = process.checkpoint()
      if (image !== null) images.set(call.image, image)
      return image !== null
    }
    case 'restore':
      return void process.restore(images.get(call.image))
    case 'takesBack':
      return process.takesBack?.(images.get(call.image)) ?? true
    case 'leave':
      return void leftBehind.set(call.left, process.leave?.())
    case 'kill':
      processes.delete(call.process)
      return void process.kill()
  }
}

function reply(answer: GuestReply): void {
  port.postMessage(answer)
  Atomics.store(signal, 0, 1)
  Atomics.notify(signal, 0)
}

port.on('message', (call: GuestCall) => {
  // The reply comes from the step that goes on now: its result, or its next request.
  if (call.do === 'answer') return void asked.get(call.process)?.(call.text)
  doIt(call).then(
    (result) => reply({ result }),
    (error: unknown) => reply({ error: getErrorMessage(toMachineFailure(error) ?? error) }),
  )
})
parentPort!.postMessage('ready')
