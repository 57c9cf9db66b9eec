import type { Timers } from '../../shared/stores/ports.ts'
import type { Session } from '../../shared/stores/school/client.ts'
import { hasSharedSession, isSharedSession, readSession, writeSession } from './stored-session.ts'

/** How long (ms) a new tab waits for the others before it opens without a session. */
const WAIT_MS = 1000

type Channel = Pick<BroadcastChannel, 'postMessage' | 'onmessage'>

/**
 * [SC182] Passes a shared computer's session from tab to tab, so that the work in all of them is the account's.
 * Resolves once this tab has it, or has waited in vain. `onLate` is called if it comes after that.
 */
export async function shareSession(channel: Channel, timers: Timers, onLate: () => void): Promise<void> {
  let onArrival = onLate
  const offer = (): void => {
    const own = readSession()
    if (own !== null && isSharedSession(own)) channel.postMessage(own)
  }
  channel.onmessage = ({ data }: MessageEvent<Session | 'ask'>) => {
    if (data === 'ask') return offer()
    if (readSession() !== null || !isSharedSession(data)) return
    writeSession(data)
    onArrival()
  }
  // Tabs may have been open before the sign-in.
  if (readSession() !== null) return offer()
  if (!hasSharedSession()) return
  await new Promise<void>((resolve) => {
    onArrival = resolve
    timers.after(WAIT_MS, resolve)
    channel.postMessage('ask')
  })
  onArrival = onLate
}
