import type { BootProgress, SandboxRuntime } from '../../contract/runtime.ts'
import type { OpenChannel } from '../client/channel.ts'
import { createRemoteRuntime } from '../client/remote-runtime.ts'
import { bootHost, type BootOptions, type BootStep } from './boot.ts'
import type { ContainerFacts } from './probe.ts'

export type WebContainerOptions = Pick<BootOptions, 'api' | 'environment' | 'project' | 'hostFiles'>

export interface WebContainerRuntime extends SandboxRuntime {
  /** The URLs at which the container shows the lab's open ports, for preview frames. */
  readonly previews: ReadonlyMap<number, string>
  /** Calls the listener whenever the URLs change. Returns a function that ends this. */
  onPreviews(listener: () => void): () => void
  /** Calls the listener as each step of a start begins. Returns a function that ends this. */
  onStep(listener: (step: BootStep) => void): () => void
  /** What the latest container has reported about itself; null before that. */
  facts(): ContainerFacts | null
}

const PHASES: Record<BootStep, BootProgress['phase']> = {
  reach: 'download',
  boot: 'download',
  probe: 'download',
  copy: 'download',
  install: 'compile',
  start: 'cold-boot',
  connect: 'cold-boot',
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

  const open: OpenChannel = async (handlers, onProgress) => {
    const onStep = (step: BootStep): void => {
      onProgress({ phase: PHASES[step], loaded: 0, total: 0 })
      for (const listener of [...stepListeners]) listener(step)
    }
    const close = (): void => {
      host.close()
      previews.clear()
      changed()
    }
    const host = await bootHost({
      ...options,
      onStep,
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
    })
    return { post: host.post, close }
  }

  return {
    ...createRemoteRuntime(open, { spare: false }),
    previews,
    facts: () => facts,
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
