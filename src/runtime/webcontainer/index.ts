import type { BootProgress, SandboxRuntime } from '../../contract/runtime.ts'
import { messageOf } from '../../lib/error-message.ts'
import type { OpenChannel } from '../client/channel.ts'
import { createRemoteRuntime } from '../client/remote-runtime.ts'
import type { OpenLine } from '../remote/line.ts'
import { readText, toWire } from '../remote/wire.ts'
import { bootHost, type BootOptions, type BootStep, type Hosted } from './boot.ts'
import { failures } from './failures.ts'
import { frameLine } from './frame-line.ts'
import type { ContainerFacts } from './probe.ts'

export interface WebContainerOptions extends Pick<BootOptions, 'api' | 'environment' | 'project' | 'hostFiles'> {
  /** Opens the connection to the host. By default, this is a frame of the container's origin. */
  line?(url: string, token: string): OpenLine
}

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

/** The sandbox in a WebContainer: `faultline-host` on the Node that a browser runs, reached over its WebSocket. */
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
    let hosted: Hosted | null = null
    let opened = false
    let gone = ''
    const over = (): void => {
      hosted?.close()
      previews.clear()
      changed()
    }
    /** Before the channel exists, opening it fails with this message. */
    const end = (words: string): void => {
      gone = words
      over()
      if (opened) handlers.failed(words)
    }
    hosted = await bootHost({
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
      onGone: (failure) => end(`${failure.message} ${failure.help}`),
    })
    const { url, token } = hosted
    onStep('connect')
    try {
      const line = await (options.line ?? frameLine)(
        url,
        token,
      )({
        text: (text) => handlers.message(readText(text)),
        gone: end,
      })
      if (gone !== '') throw new Error(gone)
      opened = true
      return {
        post: (message) => line.send(toWire(message)),
        close: () => {
          line.close()
          over()
        },
      }
    } catch (error) {
      over()
      throw failures.notStarted(messageOf(error), '')
    }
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
