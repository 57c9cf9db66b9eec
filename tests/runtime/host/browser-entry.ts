import { createHostRuntime, createWebSocketOpener } from '../../../src/runtime/remote/index.ts'
import { conformance } from '../conformance.ts'
import { hashesOfRuns } from '../hashes-of.ts'
import { faultyPair } from '../labs.ts'
import { bridgeLine } from './bridge-line.ts'

/** Uses a host as a page does: through its own WebSocket, and through a frame of the host's origin. */
const runtimes = {
  socket: (address: string) => createHostRuntime(createWebSocketOpener(address)),
  frame: (address: string) => {
    const { host, searchParams } = new URL(address)
    return createHostRuntime(bridgeLine(`http://${host}`, searchParams.get('token')!))
  },
}

Object.assign(globalThis, {
  hostTests: {
    async run(by: keyof typeof runtimes, address: string, name: string) {
      const runtime = runtimes[by](address)
      try {
        await conformance.find((one) => one.name === name)!.run(runtime)
      } finally {
        runtime.dispose()
      }
    },
    warm: (by: keyof typeof runtimes, address: string) => runtimes[by](address).warm(),
    hashes: (address: string, seeds: number[]) =>
      hashesOfRuns(
        runtimes.socket(address),
        seeds.map((seed) => faultyPair(seed)),
      ),
  },
})
