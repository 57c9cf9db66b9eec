import type { RuntimeUnavailable } from '../../contract/runtime-unavailable.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import type { Channel } from '../client/channel.ts'
import type { Container, ContainerApi } from './api.ts'
import {
  detectCoepMode,
  frameAddress,
  checkPrerequisites,
  getWebContainerOrigin,
  type Environment,
} from './environment.ts'
import { toRuntimeUnavailable, failures } from './failures.ts'
import { startHost } from './host-process.ts'
import { probe, type ContainerFacts } from './probe.ts'
import { HOST_FOLDER, toFileSystemTree, withHost, type HostFiles, type ProjectFiles } from './project.ts'
import { openTerminal, OutputTail } from './terminal.ts'

/** Seconds after which work counts as failed. No call of the package has a limit of its own. */
const SHORT = 60
const LONG = 240
/** Enough for the download at half a megabit per second. */
const DOWNLOAD = 1800

/** [W9] The steps of a start, in order. Nothing large is downloaded before `copy`. */
export const BOOT_STEPS = ['reach', 'boot', 'probe', 'copy', 'install', 'start', 'connect'] as const
export type BootStep = (typeof BOOT_STEPS)[number]

export interface BootOptions {
  api: ContainerApi
  environment: Environment
  /** A template from sandbox-templates, or any other project whose package.json starts the host. */
  project: ProjectFiles
  hostFiles(): Promise<HostFiles>
  /** Called for each step in order, to show the progress. */
  onStep(step: BootStep): void
  onFacts(facts: ContainerFacts): void
  onPort(port: number, url: string | null): void
  onMessage(message: unknown): void
  /** Called if the container or its host ends after the start. */
  onGone(failure: RuntimeUnavailable): void
}

/**
 * Boots a container, mounts the files, installs packages and starts the host. Resolves when the host responds. Every
 * failure is a RuntimeUnavailable and leaves nothing running.
 */
export async function bootHost(options: BootOptions): Promise<Channel> {
  const { environment } = options
  const origin = getWebContainerOrigin()
  const inTheWay = checkPrerequisites(environment)
  if (inTheWay) throw inTheWay
  // A container's programs run on the browser's own engine.
  if (!environment.hasJspi) throw failures.noJspi('This browser')
  options.onStep('reach')
  const coep = await detectCoepMode(environment)
  await environment.reach(frameAddress(origin, coep, environment.clientId)).catch((error: unknown) => {
    // Under require-corp, the browser also rejects the error page with which the service turns a site away.
    throw failures.unreachable(origin, getErrorMessage(error), coep === 'require-corp' ? environment : undefined)
  })
  options.onStep('boot')
  return hostIn(await boot(options, coep, origin), options)
}

async function hostIn(container: Container, options: BootOptions): Promise<Channel> {
  const { promise: failed, reject: fail } = Promise.withResolvers<never>()
  const subscriptions = [
    container.on('server-ready', options.onPort),
    container.on('port', (port, type) => {
      if (type === 'close') options.onPort(port, null)
    }),
    container.on('error', ({ message }) => fail(toRuntimeUnavailable(new Error(message)))),
  ]
  let isClosed = false
  const close = (): void => {
    if (isClosed) return
    isClosed = true
    for (const unsubscribe of subscriptions) unsubscribe()
    container.teardown()
  }
  const limited = <T>(task: string, seconds: number, work: (output: OutputTail) => Promise<T>): Promise<T> => {
    const output = new OutputTail()
    return within(seconds, Promise.race([failed, work(output)]), () => failures.stalled(task, seconds, output.text()))
  }
  // In a scope of their own, the files are freed once they are copied. A race with `failed` would also keep them.
  const copy = async (): Promise<void> => {
    const files = await download(options)
    await limited('store its files', LONG, () => mount(container, options.project, files))
  }
  try {
    options.onStep('probe')
    const facts = await limited('run a test program', SHORT, (output) => probe(container, output))
    options.onFacts(facts)
    if (!facts.hasJspi) throw failures.noJspi(`The WebContainer's Node.js ${facts.node}`)
    options.onStep('copy')
    await copy()
    options.onStep('install')
    await limited('finish npm install', LONG, (output) => install(container, output))
    options.onStep('start')
    const host = await limited('start the host', LONG, (output) => startHost(container, output, fail))
    options.onStep('connect')
    await limited('pass a message to the host', SHORT, () =>
      host.connect((message) => {
        if (!isClosed) options.onMessage(message)
      }),
    )
    failed.catch((failure: RuntimeUnavailable) => {
      if (!isClosed) options.onGone(failure)
    })
    return { post: host.post, close }
  } catch (error) {
    close()
    throw toRuntimeUnavailable(error)
  }
}

async function boot(
  { api, environment }: BootOptions,
  coep: 'require-corp' | 'credentialless',
  origin: string,
): Promise<Container> {
  try {
    // The package waits for a message from the service's frame. If that frame is an error page, it waits for ever.
    const booting = api.WebContainer.boot({ coep, workdirName: 'lab' })
    // A container that boots too late is removed again.
    return await within(SHORT, booting, () => {
      booting.then(
        (late) => late.teardown(),
        () => {},
      )
      return failures.refused(origin, SHORT, environment)
    })
  } catch (error) {
    throw toRuntimeUnavailable(error, origin)
  }
}

function download({ hostFiles }: BootOptions): Promise<HostFiles> {
  const files = hostFiles().catch((error: unknown) => {
    throw failures.assets(getErrorMessage(error))
  })
  return within(DOWNLOAD, files, () => failures.stalled('get its files from this site', DOWNLOAD, ''))
}

async function mount(container: Container, project: ProjectFiles, host: HostFiles): Promise<void> {
  const texts: Record<string, string> = withHost(project)
  const bytes: [string, Uint8Array][] = []
  for (const [path, content] of Object.entries(host)) {
    if (typeof content === 'string') texts[`${HOST_FOLDER}/${path}`] = content
    else bytes.push([`${HOST_FOLDER}/${path}`, content])
  }
  await container.mount(toFileSystemTree(texts))
  for (const [path, content] of bytes) {
    await container.fs.mkdir(path.slice(0, path.lastIndexOf('/')), { recursive: true })
    await container.fs.writeFile(path, content)
  }
}

async function install(container: Container, output: OutputTail): Promise<void> {
  const process = await container.spawn('npm', ['install', '--no-audit', '--no-fund', '--no-progress'])
  openTerminal(process, output.add)
  const code = await process.exit
  if (code !== 0) throw failures.installFailed(code, output.text())
}

function within<T>(seconds: number, work: Promise<T>, failure: () => RuntimeUnavailable): Promise<T> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(failure()), seconds * 1000)
    work.then(resolve, reject).finally(() => clearTimeout(timer))
  })
}
