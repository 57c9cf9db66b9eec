import type { BootProgress, HostMessage } from '../../contract/runtime.ts'

/** A connection to one engine in a thread of its own. */
export interface Channel {
  post(message: HostMessage): void
  /** Ends the thread, whatever it is doing. */
  close(): void
  /** Whether the engine's whole process has stopped responding, which no code in it can cause. */
  isStalled?(): boolean
  /** Told when the engine falls silent on a busy computer, and when that is over. */
  busy?(isBusy: boolean): void
}

export interface ChannelHandlers {
  /** Called with each message, which is not validated yet. */
  message(raw: unknown): void
  /** Called when the thread has ended or could not be started. */
  failed(reason: string): void
}

/**
 * Resolves when the engine on the other side is ready to run at once. `awaited` resolves as soon as somebody waits for
 * the engine, which can then skip work that only speeds up later runs.
 */
export type OpenChannel = (
  handlers: ChannelHandlers,
  onProgress: (progress: BootProgress) => void,
  awaited: Promise<void>,
) => Promise<Channel>
