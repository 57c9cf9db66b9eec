import { Command, Option } from 'commander'
import { createNodeRuntime } from '../../runtime/node/index.ts'
import type { FetchFile } from '../../runtime/remote/file-requests.ts'
import type { SandboxRuntime } from '../../contract/runtime.ts'
import { hostCommand, type HostCommand } from '../commands/host.ts'
import { reportCliError } from '../output/explain-error.ts'
import { IDLE_FRAME, withHostOptions } from '../host/options.ts'
import { dim, printLine } from '../output/print.ts'
import { createProcessRuntime } from '../../node/sandbox/index.ts'
import { NEEDS_JSPI_FLAG } from '../../node/sandbox/permissions.ts'
import { BRIDGE } from './bridge.ts'
import { IMAGE, KEPT, WORKER } from './places.ts'
import { stdioCommand } from './stdio.ts'

/** The command of the package faultline-host: only `faultline host`, on Node 20 or newer. */
const inWebContainer = process.versions['webcontainer'] !== undefined

/** Uses Node's permission model if this version of Node has it. A WebContainer is already a sandbox. */
function openRuntime(fetchFile?: FetchFile): SandboxRuntime {
  if (!inWebContainer && process.allowedNodeEnvironmentFlags.has('--permission'))
    return createProcessRuntime({ frame: IDLE_FRAME })
  if (!inWebContainer)
    printLine(
      dim(
        `Node ${process.versions.node} cannot restrict a program's permissions (22.13 and later can): run only services that you trust.`,
      ),
    )
  return createNodeRuntime({ folder: IMAGE, worker: WORKER, fetchFile })
}

/** Threads, `time.sleep` and blocking sockets each need a separate stack, which requires an engine with JSPI. */
function sayWhatIsMissing(): void {
  if ('Suspending' in WebAssembly || (NEEDS_JSPI_FLAG && !inWebContainer)) return
  printLine(
    dim(
      `Node ${process.versions.node} has no JSPI: async services run, but a call that would block (time.sleep, a lock, requests) raises an error. Upgrade to Node 24 or later.`,
    ),
  )
}

const program = withHostOptions(new Command('faultline-host'))
  .argument('[dir]', 'the project: the folder with its compose.yaml', '.')
  .option('--bridge', 'serve /bridge, a page that relays messages between another page and the control port')
const notForStdio = program.options.map((option) => option.attributeName()).filter((name) => name !== 'anyPort')
program
  .addOption(
    new Option(
      '--stdio',
      'read labs from standard input and respond on standard output, with no control port',
    ).conflicts(notForStdio),
  )
  .exitOverride()
  .action(async (dir: string, options: HostCommand & { bridge?: boolean; stdio?: boolean }) => {
    sayWhatIsMissing()
    const token = process.env['FAULTLINE_TOKEN']
    // The sandbox's thread would inherit it.
    delete process.env['FAULTLINE_TOKEN']
    if (options.stdio) {
      process.exitCode = await stdioCommand(openRuntime, options.anyPort ?? false, token)
      return
    }
    const bridge = options.bridge || inWebContainer ? BRIDGE : undefined
    const runtime = openRuntime()
    runtime.warm().catch(() => {})
    process.exitCode = await hostCommand(dir, options, {
      runtime,
      bridge,
      ...(inWebContainer ? {} : { kept: KEPT }),
      token,
    })
  })

try {
  await program.parseAsync()
} catch (error) {
  process.exitCode = reportCliError(error)
}
