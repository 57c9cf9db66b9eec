import type { Inference } from '../../src/contract/inference.ts'
import type { Process, ProcessOutput, ProcessSpec } from '../../src/contract/process.ts'
import type { ServerSystem } from '../../src/contract/servers.ts'
import { concatOrReuse } from '../../src/lib/bytes.ts'
import { DEFAULT_EPOCH } from '../../src/contract/run.ts'
import { SECOND, type Ns } from '../../src/lib/time.ts'
import { withServers } from '../../src/servers/table.ts'

/** `at`: the virtual time, one second unless it is given. */
interface Asked {
  at?: Ns
  method?: string
  headers?: readonly (readonly [string, string])[]
  body?: Uint8Array | string
}
export interface Answered {
  status: number
  head: string
  body: string
}

/** A simulated server by itself, which is asked in HTTP. `outputs`: all that it has done so far. */
export async function serverAlone(
  server: ServerSystem,
  more: Partial<ProcessSpec> = {},
  inference?: Inference,
): Promise<{
  process: Process
  outputs: ProcessOutput[]
  ask(port: number, path: string, asked?: Asked): Promise<Answered>
}> {
  const noPrograms = {
    create: (): never => {
      throw new Error('there are no programs')
    },
    ...(inference ? { inference } : {}),
  }
  const process = await withServers(noPrograms).create({
    name: server,
    ip: '10.0.0.9',
    argv: [],
    env: {},
    cwd: '/',
    files: {},
    entropy: [1, 2, 3, 4],
    epoch: DEFAULT_EPOCH,
    hostname: server,
    server,
    ...more,
  })
  const all = [...(await process.step(0, [{ kind: 'start' }])).outputs]
  let fd = 0
  return {
    process,
    outputs: all,
    async ask(port, path, { at = SECOND, method = 'GET', headers = [], body = '' } = {}) {
      fd += 2
      const content = typeof body === 'string' ? new TextEncoder().encode(body) : body
      const head = new TextEncoder().encode(
        [
          `${method} ${path} HTTP/1.1`,
          ...headers.map(([name, value]) => `${name}: ${value}`),
          `Content-Length: ${content.length}`,
          '',
          '',
        ].join('\r\n'),
      )
      const ends = { local: { host: '10.0.0.9', port }, peer: { host: '10.0.0.2', port: 4000 } }
      const { outputs, deadline } = await process.step(at, [
        { kind: 'accepted', fd, port, ...ends },
        { kind: 'data', fd, bytes: concatOrReuse([head, content]) },
      ])
      // Some answers take time.
      for (let next = deadline; next !== null && !outputs.some(({ kind }) => kind === 'send');) {
        const later = await process.step(next, [])
        outputs.push(...later.outputs)
        next = later.deadline
      }
      all.push(...outputs)
      const text = new TextDecoder().decode(
        concatOrReuse(outputs.flatMap((output) => (output.kind === 'send' ? [output.bytes] : []))),
      )
      const end = text.indexOf('\r\n\r\n')
      return { status: Number(text.split(' ')[1]), head: text.slice(0, end), body: text.slice(end + 4) }
    },
  }
}
