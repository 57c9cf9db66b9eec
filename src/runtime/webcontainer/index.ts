import type { BootProgress, SandboxRuntime } from '../../contract/runtime.ts'
import type { OpenChannel } from '../client/channel.ts'
import { createRemoteRuntime } from '../client/remote-runtime.ts'
import { bootHost, type BootStep } from './boot.ts'
import { bootContainer, shareContainer, type ContainerLease, type ContainerOptions } from './container.ts'
import type { FileSource } from './files.ts'
import type { ContainerFacts } from './probe.ts'

export type WebContainerOptions = ContainerOptions & FileSource

export interface WebContainerRuntime extends SandboxRuntime {
  /** The URLs at which the container shows the lab's open ports, for preview frames. */
  readonly previews: ReadonlyMap<number, string>
  /** Calls the listener whenever the URLs change. Returns a function that ends this. */
  onPreviews(listener: () => void): () => void
  /** Calls the listener as each step of a start begins. Returns a function that ends this. */
  onStep(listener: (step: BootStep) => void): () => void
  /** What the latest container has reported about itself; null before that. */
  facts(this: void): ContainerFacts | null
  /** How many bytes have been copied into containers so far. */
  copiedBytes(this: void): number
  /** Returns the container, booting it if necessary. It stays until it is released, even if the host fails. */
  lease(): Promise<ContainerLease>
}

const PHASES: Record<BootStep, BootProgress['phase']> = {
  reach: 'download',
  boot: 'download',
  probe: 'download',
  copy: 'download',
  start: 'compile',
  connect: 'compile',
  python: 'restore',
}

/** The sandbox in a WebContainer: `faultline-host` on the Node that a browser runs, reached through its terminal. */
export function createWebContainerRuntime(options: WebContainerOptions): WebContainerRuntime {
  const previews = new Map<number, string>()
  const listeners = new Set<() => void>()
  const stepListeners = new Set<(step: BootStep) => void>()
  let facts: ContainerFacts | null = null
  const changed = (): void => {
    for (const listener of [...listeners]) listener()
  }

  let copiedBytes = 0
  const onStep = (step: BootStep): void => {
    for (const listener of [...stepListeners]) listener(step)
  }
  const lease = shareContainer(() => bootContainer(options, onStep))

  const open: OpenChannel = async (handlers, onProgress) => {
    const showProgress = (step: BootStep): void => onProgress({ phase: PHASES[step], loaded: 0, total: 0 })
    stepListeners.add(showProgress)
    const close = (): void => {
      host.close()
      previews.clear()
      changed()
    }
    const host = await bootHost({
      files: options,
      lease,
      onStep,
      onCopied: (bytes) => void (copiedBytes += bytes),
      onFacts(found) {
        facts = found
      },
      onPort(port, url) {
        if (url === null) previews.delete(port)
        else previews.set(port, url)
        changed()
      },
      onMessage: handlers.message,
      onGone(failure) {
        close()
        handlers.failed(`${failure.message} ${failure.help}`)
      },
    }).finally(() => stepListeners.delete(showProgress))
    return { post: host.post, close }
  }

  return {
    ...createRemoteRuntime(open),
    previews,
    facts: () => facts,
    copiedBytes: () => copiedBytes,
    lease,
    onStep(listener) {
      stepListeners.add(listener)
      return () => {
        stepListeners.delete(listener)
      }
    },
    onPreviews(listener) {
      listeners.add(listener)
      return () => {
        listeners.delete(listener)
      }
    },
  }
}
