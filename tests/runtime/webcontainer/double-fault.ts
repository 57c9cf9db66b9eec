import type { BootOptions, SpawnOptions, WebContainerProcess } from '@webcontainer/api'
import type { Container } from '../../../src/runtime/webcontainer/api.ts'

/** A call rejects, never ends, or never ends and raises the container's `error` event. */
type CallFault = Error | 'hangs' | { raises: string }

/** One way in which the double fails. */
export interface Fault {
  boot?: CallFault
  mount?: CallFault
  /** `dropped` and `cut`: the call succeeds, but stores nothing, or only the first megabyte. */
  writeFile?: CallFault | 'dropped' | 'cut'
  spawn?: CallFault
  /** Changes what a process reads, or what the page reads of its output. */
  input?(text: string): string
  output?(text: string): string
  /** JavaScript that runs before a process's program, or before that of each of its threads. */
  inProcess?: string
  inThread?: string
  /** Limits `spawn`, `input`, `output` and the JavaScript to the host. */
  isOfHost?: true
}

/** JavaScript that makes the engine refuse WebAssembly any memory. */
export const NO_WASM_MEMORY = `WebAssembly.Memory = function () {
  throw new RangeError('WebAssembly.Memory(): could not allocate memory')
}
WebAssembly.instantiate = async () => {
  throw new RangeError('WebAssembly.instantiate(): Out of memory: Cannot allocate Wasm memory for new instance')
}`

/** Returns the addition to NODE_OPTIONS that runs a fault's JavaScript. */
export function preloadOf({ inProcess = '', inThread = '', isOfHost }: Fault = {}): string {
  if (inProcess + inThread === '') return ''
  // A thread does not see the host's token or its arguments, so a variable tells it.
  const program = `import { isMainThread } from 'node:worker_threads'
if (${!isOfHost} || process.argv.includes('--stdio')) process.env.DOUBLE_FAILS = 'yes'
if (process.env.DOUBLE_FAILS) { if (isMainThread) { ${inProcess} } else { ${inThread} } }`
  return ` --import=data:text/javascript;base64,${btoa(program)}`
}

type Boot = (options?: BootOptions) => Promise<Container>

/** Returns a `boot` whose calls fail as the fault demands. */
export function withFault(boot: Boot, fault: Fault, hooks: { raise(message: string): void; onHang(): void }): Boot {
  function fail(how: CallFault): Promise<never> {
    if (how instanceof Error) return Promise.reject(how)
    if (how === 'hangs') hooks.onHang()
    else hooks.raise(how.raises)
    return new Promise(() => {})
  }
  let hasFailed = false
  return async (options) => {
    // Applications report that the service keeps its one instance taken when a boot has failed.
    if (hasFailed) throw new Error('Unable to create more instances')
    if (fault.boot) {
      hasFailed = true
      return fail(fault.boot)
    }
    const container = await boot(options)
    const { mount, writeFile } = fault
    if (mount) container.mount = () => fail(mount)
    const write = container.fs.writeFile.bind(container.fs)
    if (writeFile === 'dropped') container.fs.writeFile = async () => {}
    else if (writeFile === 'cut') container.fs.writeFile = (path, data) => write(path, data.slice(0, 1e6))
    else if (writeFile) container.fs.writeFile = () => fail(writeFile)
    const spawn = container.spawn.bind(container)
    container.spawn = (async (command: string, args: string[], more?: SpawnOptions) => {
      if (fault.isOfHost && !args.includes('--stdio')) return spawn(command, args, more)
      return fault.spawn ? fail(fault.spawn) : withTerminal(await spawn(command, args, more), fault)
    }) as Container['spawn']
    return container
  }
}

function withTerminal(process: WebContainerProcess, { input, output }: Fault): WebContainerProcess {
  const changing = (change = (text: string) => text) =>
    new TransformStream<string, string>({ transform: (text, next) => next.enqueue(change(text)) })
  const typed = changing(input)
  typed.readable.pipeTo(process.input).catch(() => {})
  return { ...process, input: typed.writable, output: process.output.pipeThrough(changing(output)) }
}
