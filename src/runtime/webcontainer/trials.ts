import type { Container } from './api.ts'
import { LONG, SHORT, within } from './deadline.ts'
import { failures, toRuntimeUnavailable } from './failures.ts'
import { OutputTail } from './terminal.ts'
import { runTestProgram, type TestProgram } from './test-program.ts'

/**
 * [W16] Tests one thing that the host assumes of a container. No trial needs the host or another trial, so one
 * self-test shows all that a container lacks.
 */
export interface Trial extends TestProgram {
  title: string
  prepare?(container: Container): Promise<void>
}

/** Runs `body` as the host runs Python: in a thread that is an ES module. It returns the result. */
const inThread = (body: string): string => `
import { Worker, isMainThread, parentPort, workerData } from 'node:worker_threads'
import { createRequire } from 'node:module'
const require = createRequire(import.meta.url)
if (isMainThread) new Worker(new URL(import.meta.url), { workerData: { given: 42 } }).on('message', report)
else parentPort.postMessage(await (async () => {${body}
})())`

/** `(module (import "m" "f" (func (result i32))) (func (export "g") (result i32) call 0))` */
const CALLER = '0061736d010000000105016000017f020701016d0166000003020100070501016700010a0601040010000b'

const LINE = `${'0123456789'.repeat(100)}\n`
const LINES = 200
/** Together, about as much as the whole sandbox. Each is about as large as its largest file. */
const FILES = ['a', 'b', 'c', 'd', 'e'].map((name) => `trial-${name}.bin`)
const FILE_BYTES = 50_000_000
const INTERPRETERS = 10

export const TRIALS = {
  terminal: {
    title: 'Pass long input through its terminal',
    file: 'trial-terminal.cjs',
    input: LINE.repeat(LINES),
    source: `
if (process.stdin.isTTY) process.stdin.setRawMode(true)
let text = ''
process.stdin.setEncoding('utf8').on('data', (chunk) => {
  const lines = (text += chunk).split(/[\\r\\n]+/).slice(0, -1)
  const changed = lines.find((line) => line !== '0123456789'.repeat(100))
  if (changed !== undefined) throw new Error('A line arrived changed, with ' + changed.length + ' of 1000 characters.')
  if (lines.length === ${LINES}) report('${LINES} lines arrived unchanged. The input is ' + (process.stdin.isRaw ? 'raw.' : 'not raw.'))
})
prompt()`,
  },
  thread: {
    title: 'Load a module in a thread',
    file: 'trial-thread.mjs',
    source: inThread(`
  const file = require('node:path').resolve('trial-written.mjs')
  require('node:fs').writeFileSync(file, 'var Date = 42; export default Date')
  const written = await import(require('node:url').pathToFileURL(file).href)
  if (written.default !== workerData.given) throw new Error('The module or the thread has lost a value.')
  if (!process.binding('constants').fs) throw new Error('process.binding, which Pyodide calls, has no constants.')
  await new Promise(setImmediate)
  return 'The thread imported a module that it had written.'`),
  },
  jspi: {
    title: 'Suspend WebAssembly in a thread',
    file: 'trial-jspi.mjs',
    source: inThread(`
  const f = new WebAssembly.Suspending(() => new Promise((resolve) => setTimeout(resolve, 1, 42)))
  const { instance } = await WebAssembly.instantiate(Buffer.from('${CALLER}', 'hex'), { m: { f } })
  if ((await WebAssembly.promising(instance.exports.g)()) !== 42) throw new Error('The call has lost its result.')
  return 'A call was suspended and resumed.'`),
  },
  entropy: {
    title: 'Replace its random numbers',
    file: 'trial-entropy.mjs',
    source: inThread(`
  for (const [name, member] of [['node:crypto', 'randomFillSync'], ['node:child_process', 'spawnSync']]) {
    const own = () => {}
    Object.assign((process.getBuiltinModule ?? require)(name), { [member]: own })
    if (require(name)[member] !== own) throw new Error(name + ' has kept its own ' + member + '.')
  }
  return 'The functions of node:crypto and node:child_process can be replaced.'`),
  },
  port: {
    title: 'Open a port',
    file: 'trial-port.cjs',
    source: `
const net = require('node:net')
const server = net.createServer((socket) => socket.end('!')).listen({ port: 0, host: '127.0.0.1' }, () =>
  net.connect(server.address().port, '127.0.0.1').on('data', () => report('A server on its loopback responded.')))`,
  },
  files: {
    title: 'Store large files',
    file: 'trial-files.cjs',
    async prepare(container) {
      const bytes = new Uint8Array(FILE_BYTES)
      for (let i = 0; i < bytes.length; i++) bytes[i] = i % 251
      for (const name of FILES) await container.fs.writeFile(name, bytes)
    },
    source: `
const fs = require('node:fs')
for (const name of ${JSON.stringify(FILES)}) {
  const bytes = fs.readFileSync(name)
  fs.unlinkSync(name)
  if (bytes.length !== ${FILE_BYTES}) throw new Error(name + ' has ' + bytes.length + ' of ${FILE_BYTES} bytes.')
  for (let i = 0; i < bytes.length; i++) if (bytes[i] !== i % 251) throw new Error(name + ' differs at byte ' + i + '.')
}
report('${(FILES.length * FILE_BYTES) / 1e6} MB were written and read back.')`,
  },
  memory: {
    title: 'Hold the memory of a large lab',
    file: 'trial-memory.mjs',
    source: inThread(`
  const held = []
  while (held.length < ${INTERPRETERS}) {
    console.log('Interpreter ' + (held.length + 1))
    held.push(new WebAssembly.Memory({ initial: 1024, maximum: 65536 }))
    new Uint8Array(held.at(-1).buffer).fill(1)
  }
  return 'It holds ${INTERPRETERS} memories of 64 MiB, one for each interpreter.'`),
  },
} satisfies Record<string, Trial>

/** Returns what the trial has found. Rejects with a RuntimeUnavailable. */
export async function runTrial(container: Container, trial: Trial): Promise<string> {
  const output = new OutputTail()
  const seconds = trial.prepare ? LONG : SHORT
  const run = async (): Promise<string> => {
    await trial.prepare?.(container)
    return runTestProgram(container, trial, output)
  }
  return within(seconds, run(), () => failures.stalled('finish the test', seconds, output.text())).catch((error) => {
    throw toRuntimeUnavailable(error)
  })
}
