import type { RuntimeUnavailable } from '../../contract/runtime-unavailable.ts'
import { toHex } from '../../lib/bytes.ts'
import { messageOf } from '../../lib/error-message.ts'
import type { Container, ContainerApi } from './api.ts'
import { coepOf, obstacle, originOf, type Environment } from './environment.ts'
import { failureOf, failures, tailOf } from './failures.ts'
import { PROBE, PROBE_FILE, PROBE_PORT, type ContainerFacts } from './probe.ts'
import { HOST_FOLDER, treeOf, withHost, type HostFiles, type ProjectFiles } from './project.ts'

/** The port in the container on which the host serves the sandbox port. */
const CONTROL_PORT = 4180
/**
 * Milliseconds after which a step counts as failed. If the host does not answer, a boot would otherwise wait for ever.
 */
const BOOT_MS = 60_000
const INSTALL_MS = 240_000
const START_MS = 240_000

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
  /** Called if the container or its host ends after the start. */
  onGone(failure: RuntimeUnavailable): void
}

/** A container with a host that is ready for labs. */
export interface Hosted {
  url: string
  token: string
  close(): void
}

/**
 * Boots a container, mounts the files, installs packages and starts the host. Resolves when the host listens. Every
 * failure is a RuntimeUnavailable and leaves nothing running.
 */
export async function bootHost(options: BootOptions): Promise<Hosted> {
  const { environment } = options
  const origin = originOf()
  const inTheWay = obstacle(environment)
  if (inTheWay) throw inTheWay
  options.onStep('reach')
  const coep = await coepOf(environment)
  // The package requests this address in the same way. The service uses it to choose the headers that such a page
  // needs.
  await environment.reach(`${origin}/headless?coep=${coep}`).catch((error: unknown) => {
    // Under require-corp, the browser also rejects the error page with which the service turns a site away.
    throw failures.unreachable(origin, messageOf(error), coep === 'require-corp' ? environment : undefined)
  })
  options.onStep('boot')
  const container = await boot(options, coep, origin)
  try {
    options.onStep('probe')
    options.onFacts(await probe(container, environment))
    options.onStep('copy')
    const hostFiles = await options.hostFiles().catch((error: unknown) => {
      throw failures.assets(messageOf(error))
    })
    await mount(container, options.project, hostFiles)
    options.onStep('install')
    await install(container)
    options.onStep('start')
    return await start(container, options, origin)
  } catch (error) {
    container.teardown()
    throw failureOf(error, origin)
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
    return await within(BOOT_MS, booting, () => {
      booting.then(
        (late) => late.teardown(),
        () => {},
      )
      return failures.refused(origin, BOOT_MS / 1000, environment)
    })
  } catch (error) {
    throw failureOf(error, origin)
  }
}

/** Tests with a tiny server whether the page can reach the container at all. */
async function probe(container: Container, environment: Environment): Promise<ContainerFacts> {
  await container.mount(treeOf({ [PROBE_FILE]: PROBE }))
  let unsubscribe = (): void => {}
  const ready = new Promise<string>((resolve) => {
    unsubscribe = container.on('server-ready', (port, url) => {
      if (port === PROBE_PORT) resolve(url)
    })
  })
  const { process, output } = await spawn(container, 'node', [PROBE_FILE])
  const noServer = () => failures.notStarted('The WebContainer could not start a test server', tailOf(output()))
  try {
    const url = await within(BOOT_MS, Promise.race([ready, process.exit.then(() => null)]), noServer)
    if (url === null) throw noServer()
    const facts = await environment.visit(url)
    if (facts === null) throw failures.blocked()
    return facts
  } finally {
    unsubscribe()
    process.kill()
  }
}

async function mount(container: Container, project: ProjectFiles, host: HostFiles): Promise<void> {
  const texts: Record<string, string> = withHost(project)
  const bytes: [string, Uint8Array][] = []
  for (const [path, content] of Object.entries(host)) {
    if (typeof content === 'string') texts[`${HOST_FOLDER}/${path}`] = content
    else bytes.push([`${HOST_FOLDER}/${path}`, content])
  }
  await container.mount(treeOf(texts))
  for (const [path, content] of bytes) {
    await container.fs.mkdir(path.slice(0, path.lastIndexOf('/')), { recursive: true })
    await container.fs.writeFile(path, content)
  }
}

async function install(container: Container): Promise<void> {
  const { process, output } = await spawn(container, 'npm', ['install', '--no-audit', '--no-fund', '--no-progress'])
  const code = await within(INSTALL_MS, process.exit, () => {
    process.kill()
    return failures.installFailed(-1, `${tailOf(output())}\nno end in ${INSTALL_MS / 1000} s`)
  })
  if (code !== 0) throw failures.installFailed(code, tailOf(output()))
}

async function start(container: Container, options: BootOptions, origin: string): Promise<Hosted> {
  const token = newToken()
  let state: 'starting' | 'open' | 'over' = 'starting'
  let isReady: (url: string) => void = () => {}
  const ready = new Promise<string>((resolve) => {
    isReady = resolve
  })
  let hasFailed: (failure: RuntimeUnavailable) => void = () => {}
  const failed = new Promise<never>((_resolve, reject) => {
    hasFailed = reject
  })
  const subscriptions = [
    container.on('server-ready', (port, url) => {
      if (port === CONTROL_PORT) isReady(url)
      else options.onPort(port, url)
    }),
    container.on('port', (port, type) => {
      if (type === 'close' && port !== CONTROL_PORT) options.onPort(port, null)
    }),
    container.on('error', ({ message }) => hasFailed(failureOf(new Error(message), origin))),
  ]
  const { process, output } = await spawn(
    container,
    'npm',
    ['start', '--', '--wait', '--any-port', '--control', String(CONTROL_PORT)],
    { FAULTLINE_TOKEN: token },
  )
  void process.exit.then(
    (code) => hasFailed(failures.ended(tailOf(output()) || `code ${code}`)),
    () => {},
  )
  failed.catch((failure: RuntimeUnavailable) => {
    if (state === 'open') options.onGone(failure)
  })
  const close = (): void => {
    if (state === 'over') return
    state = 'over'
    for (const unsubscribe of subscriptions) unsubscribe()
    process.kill()
    container.teardown()
  }
  try {
    const url = await within(START_MS, Promise.race([ready, failed]), () =>
      failures.notStarted(`The host in the WebContainer did not listen within ${START_MS / 1000} s`, tailOf(output())),
    )
    state = 'open'
    return { url, token, close }
  } catch (error) {
    state = 'over'
    for (const unsubscribe of subscriptions) unsubscribe()
    throw error
  }
}

async function spawn(container: Container, command: string, args: string[], env: Record<string, string> = {}) {
  const process = await container.spawn(command, args, { env })
  let said = ''
  void process.output
    .pipeTo(
      new WritableStream<string>({
        write(text) {
          said = `${said}${text}`.slice(-KEPT)
        },
      }),
    )
    .catch(() => {})
  return { process, output: () => said }
}

/** How many characters of a program's output are kept for an error message. */
const KEPT = 20_000

function within<T>(ms: number, work: Promise<T>, failure: () => RuntimeUnavailable): Promise<T> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(failure()), ms)
    work.then(resolve, reject).finally(() => clearTimeout(timer))
  })
}

const newToken = (): string => toHex(crypto.getRandomValues(new Uint8Array(16)))
