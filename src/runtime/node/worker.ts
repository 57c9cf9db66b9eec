import { setImmediate as turn } from 'node:timers/promises'
import { parentPort, workerData } from 'node:worker_threads'
import { openPool } from '../../process/open-pool.ts'
import { installPlatform } from '../../process/virtual-clocks.ts'
import { readImage } from '../../process/read-image.ts'
import { Engine } from '../engine/engine.ts'
import { silenceInterpreter } from '../engine/silence-console.ts'
import { interruptibleSleep } from '../engine/sleep.ts'
import { FileRequests } from '../remote/file-requests.ts'
import { readContainerImage } from './container-image.ts'
import { installScopedPlatform } from './in-container.ts'

/** The engine in a Node thread. */
const { folder } = workerData as { folder: string }
const port = parentPort!

silenceInterpreter()
let engine: Engine | null = null
const files = new FileRequests((message) => port.postMessage(message))
port.on('message', (message) => {
  if (!files.take(message)) engine!.receive(message)
})
const image = await (process.versions['webcontainer'] === undefined
  ? readImage(folder)
  : readContainerImage(folder, files.fetch, installScopedPlatform()))
const platform = installPlatform()
const base = `${folder}/`
const { pool } = await openPool(image, {
  base,
  onColdBoot: () => port.postMessage({ type: 'progress', runId: '', phase: 'cold-boot', loaded: 0, total: 1 }),
  onWork: () => engine?.showLife(),
})
engine = new Engine(pool, platform, {
  post: (message) => port.postMessage(message),
  turn,
  sleep: interruptibleSleep,
  controlPlane: async () => (await import('../../servers/kubernetes/control-plane.ts')).controlPlane,
})
port.postMessage({ type: 'progress', runId: '', phase: 'ready', loaded: 1, total: 1 })
