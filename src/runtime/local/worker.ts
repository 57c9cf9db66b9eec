import type { ControlPlane } from '../../contract/cluster.ts'
import { toMachineFailure } from '../../contract/machine-failure.ts'
import { CONTROL_PLANE_FILE, type SandboxImage } from '../../process/image.ts'
import { installPlatform } from '../../process/virtual-clocks.ts'
import { STDLIB_PLACEHOLDER, compiledLibraries } from '../../process/instance.ts'
import { openPool } from '../../process/open-pool.ts'
import { assembleImage } from '../engine/assemble-image.ts'
import { Engine } from '../engine/engine.ts'
import { silenceInterpreter } from '../engine/silence-console.ts'
import { interruptibleSleep } from '../engine/sleep.ts'
import { SandboxFileStore } from './sandbox-files.ts'
import { SPARE_INTERPRETERS } from '../engine/housekeeping.ts'
import { collectGarbage } from '../../lib/collect-garbage.ts'

/**
 * The engine in the frame's worker. Everything that it needs arrives over a single port, and it never fetches anything.
 */
const NOWHERE = 'https://sandbox.invalid/'
/**
 * How many milliseconds a lab that somebody waited for has the thread to itself, before interpreters for later labs are
 * made.
 */
const UNDISTURBED = 4000

/** Answers the requests of Pyodide's loader, which fetches its two files by name. Both are already here. */
function answerFetches({ stdlib }: SandboxImage): void {
  self.fetch = async (input) => {
    const url = typeof input === 'string' ? input : input instanceof URL ? input.href : input.url
    if (url === `${NOWHERE}stdlib.zip`) return new Response(stdlib.subarray(0, Infinity) as Uint8Array<ArrayBuffer>)
    if (url === NOWHERE + STDLIB_PLACEHOLDER) return new Response()
    // The program is already compiled, so instance.ts never reads these bytes.
    if (url === `${NOWHERE}pyodide.asm.wasm`)
      return new Response(new Uint8Array(), { headers: { 'content-type': 'application/wasm' } })
    throw new TypeError('there is no network in the sandbox')
  }
}

/** Returns a function that lets the thread handle messages. */
function turns(): () => Promise<void> {
  const channel = new MessageChannel()
  const waiting: (() => void)[] = []
  channel.port1.onmessage = () => waiting.shift()?.()
  return () =>
    new Promise((resolve) => {
      waiting.push(resolve)
      channel.port2.postMessage(null)
    })
}

async function boot(port: MessagePort): Promise<void> {
  const progress = (phase: 'compile' | 'restore' | 'cold-boot' | 'ready') =>
    port.postMessage({ type: 'progress', runId: '', phase, loaded: 0, total: 1 })
  const parts = new SandboxFileStore()
  let engine: Engine | null = null
  port.onmessage = ({ data }) => {
    if (!parts.take(data)) engine?.receive(data)
  }
  const turn = turns()
  silenceInterpreter()
  progress('compile')
  const image = await assembleImage(parts, (archive) => port.postMessage({ type: 'rare', runId: '', archive }))
  // No program has run yet, so the frame can trust this message.
  postMessage([image.wasm, ...compiledLibraries.values()])
  answerFetches(image)
  const platform = installPlatform()
  progress('restore')
  const { pool, fit } = await openPool(image, {
    base: NOWHERE,
    onColdBoot: () => progress('cold-boot'),
    onWork: () => engine?.showLife(),
    collectGarbage,
    turn,
    hurried: async () => {
      await turn()
      return parts.hurried
    },
  })
  engine = new Engine(pool, platform, {
    post: (message) => port.postMessage(message),
    turn,
    sleep: interruptibleSleep,
    controlPlane: async () => (await image.optional.module(CONTROL_PLANE_FILE))['controlPlane'] as ControlPlane,
  })
  progress('ready')
  // Only now is there a listener for this message.
  if (fit === 'made') port.postMessage({ type: 'snapshot', runId: '', bytes: image.snapshot })
  if (pool.inHurry)
    await new Promise((resolve) => {
      setTimeout(resolve, UNDISTURBED)
    })
  await parts.finishUnpacking(collectGarbage, (message) => port.postMessage(message))
  // Interpreters are made before anybody presses Run. Those that a lab already uses count too.
  await pool.prepare(SPARE_INTERPRETERS, SPARE_INTERPRETERS)
}

addEventListener(
  'message',
  (event: MessageEvent) => {
    const port = event.ports[0]!
    boot(port).catch((error: unknown) => {
      const message = error instanceof Error ? `${error.message}\n${error.stack ?? ''}` : String(error)
      port.postMessage({ type: 'failed', runId: '', message: toMachineFailure(error)?.message ?? message })
    })
  },
  { once: true },
)
