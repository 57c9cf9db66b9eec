import type { RuntimeUnavailable } from '../../contract/runtime-unavailable.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import type { Channel } from '../client/channel.ts'
import type { ContainerLease } from './container.ts'
import { DOWNLOAD, LONG, PYTHON, SHORT, within } from './deadline.ts'
import { toRuntimeUnavailable, failures } from './failures.ts'
import { storeFiles, type FileSource, type HostFiles } from './files.ts'
import { ping, startHost } from './host-process.ts'
import { probe, type ContainerFacts } from './probe.ts'
import { startPython } from './python.ts'
import { OutputTail } from './terminal.ts'

/** [W9] The steps of a start, in order. Nothing large is downloaded before `copy`. */
export const BOOT_STEPS = ['reach', 'boot', 'probe', 'copy', 'start', 'connect', 'python'] as const
export type BootStep = (typeof BOOT_STEPS)[number]

interface BootOptions {
  files: FileSource
  lease(): Promise<ContainerLease>
  /** Called for each step after the boot, to show the progress. */
  onStep(step: BootStep): void
  onFacts(facts: ContainerFacts): void
  onCopied(bytes: number): void
  onPort(port: number, url: string | null): void
  onMessage(message: unknown): void
  /** Called if the container or its host ends after the start. */
  onGone(failure: RuntimeUnavailable): void
}

/**
 * [W2] Starts the host in a container, and resolves when Python runs there. Every step has a deadline. Every failure is
 * a RuntimeUnavailable and leaves nothing running.
 */
export async function bootHost(options: BootOptions): Promise<Channel> {
  const { container, release } = await options.lease()
  const { promise: failed, reject: fail } = Promise.withResolvers<never>()
  const closing = new AbortController()
  const { signal } = closing
  const subscriptions = [
    container.on('server-ready', options.onPort),
    container.on('port', (port, type) => {
      if (type === 'close') options.onPort(port, null)
    }),
    container.on('error', ({ message }) => fail(toRuntimeUnavailable(new Error(message)))),
  ]
  const close = (): void => {
    if (signal.aborted) return
    closing.abort()
    for (const unsubscribe of subscriptions) unsubscribe()
    release()
  }
  const limited = <T>(task: string, seconds: number, work: Promise<T>, output = new OutputTail()): Promise<T> =>
    within(seconds, Promise.race([failed, work]), () => failures.stalled(task, seconds, output.text()))
  const store = async (files: HostFiles): Promise<void> =>
    options.onCopied(await limited('store its files', LONG, storeFiles(container, files)))
  const fetchFile = async (path: string): Promise<void> =>
    store({ [`sandbox/${path}`]: await download(options.files.sandboxFile(path)) })
  try {
    options.onStep('probe')
    const probed = new OutputTail()
    const facts = await limited('run a test program', SHORT, probe(container, probed), probed)
    options.onFacts(facts)
    if (!facts.hasJspi) throw failures.noJspi(`The WebContainer's Node.js ${facts.node}`)
    options.onStep('copy')
    // Neither a variable nor a race with `failed` holds the files, so they are freed once they are copied.
    await download(options.files.hostFiles()).then(store, (error: unknown) => {
      throw failures.assets(getErrorMessage(error))
    })
    options.onStep('start')
    const output = new OutputTail()
    const starting = startHost(container, { output, fetchFile, onFailure: fail, signal })
    const host = await limited('start the host', SHORT, starting, output)
    options.onStep('connect')
    await limited('pass a message to the host', SHORT, ping(host), output)
    options.onStep('python')
    await within(PYTHON, Promise.race([failed, startPython(host)]), () => failures.pythonStalled(PYTHON, output.text()))
    host.listen(options.onMessage)
    failed.catch((failure: RuntimeUnavailable) => {
      if (!signal.aborted) options.onGone(failure)
    })
    return { post: host.post, close }
  } catch (error) {
    close()
    throw toRuntimeUnavailable(error)
  }
}

const download = <T>(files: Promise<T>): Promise<T> =>
  within(DOWNLOAD, files, () => new Error(`The download did not finish within ${DOWNLOAD} s.`))
