import path from 'node:path'
import { fileURLToPath } from 'node:url'
import type { ProcessFactory } from '../../../src/contract/process.ts'
import { SECOND } from '../../../src/lib/time.ts'
import { readProject } from '../../../src/node/read-folder.ts'
import { runRequest } from '../../../src/runtime/run-request.ts'
import { createProcessFactory } from '../../../src/process/factory.ts'
import { MachinePool } from '../../../src/process/pool.ts'
import { readImage } from '../../../src/process/read-image.ts'
import { installPlatform } from '../../../src/process/virtual-clocks.ts'
import { newWorld } from '../../../src/runtime/engine/new-world.ts'
import { advance, bodyBytes, httpDecoder, type HttpDecoder } from '../../../src/protocols/http/decoder.ts'
import { ROOT } from '../../../src/node/system/paths.ts'

/** The body of a POST /v1/traces, as the sandbox sent it. */
export interface SpanExport {
  headers: [string, string][]
  body: string
}

const LAB = fileURLToPath(new URL('lab', import.meta.url))
const REQUESTS = ['orders/7', 'orders/13']

/** Runs the lab beside this file for some seconds of virtual time, and answers what its services export to Jaeger. */
export async function exportedSpans(): Promise<SpanExport[]> {
  const folder = path.join(ROOT, 'public', 'sandbox')
  const pool = new MachinePool(await readImage(folder), { base: `${folder}/` })
  const { files, lab } = await readProject(LAB)
  const request = runRequest(files, lab, 1)
  request.commands = REQUESTS.map((name, i) => ({
    t: (2 + i) * SECOND,
    step: 0,
    command: {
      type: 'http',
      request: { id: name, method: 'GET', url: `http://orders:8001/${name}`, headers: [], body: '' },
    },
  }))
  const exported: SpanExport[] = []
  const world = newWorld({
    request,
    factory: createProcessFactory(pool, installPlatform(), { limits: { memory: 512 * 1024 * 1024, ticks: 600_000 } }),
    wrap: (factory) => tapped(factory, exported),
  })
  await world.boot()
  await world.runUntil(20 * SECOND)
  world.dispose()
  return exported
}

/** Notes what the process `jaeger` is sent. */
function tapped(factory: ProcessFactory, exported: SpanExport[]): ProcessFactory {
  return {
    async create(spec) {
      const process = await factory.create(spec)
      if (spec.name !== 'jaeger') return process
      const requests = new Map<number, HttpDecoder>()
      const step = process.step.bind(process)
      process.step = (now, inputs, clock) => {
        for (const input of inputs) {
          if (input.kind !== 'data') continue
          const decoder = requests.get(input.fd) ?? httpDecoder('request', Infinity)
          requests.set(input.fd, decoder)
          for (
            let met = advance(decoder, input.bytes, 0, now);
            met !== null;
            met = advance(decoder, input.bytes, decoder.offset, now)
          ) {
            if (met === 'end' && decoder.head!.path === '/v1/traces')
              exported.push({
                headers: decoder.head!.headers.filter(([name]) => /^content-(type|encoding)$/i.test(name)),
                body: Buffer.from(bodyBytes(decoder)).toString('base64'),
              })
          }
        }
        return step(now, inputs, clock)
      }
      return process
    },
  }
}
