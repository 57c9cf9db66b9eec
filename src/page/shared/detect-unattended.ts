import type { Timers } from './stores/ports.ts'

/** After this many ms without input, the page counts as unattended. */
const UNATTENDED_AFTER = 30_000
const INPUTS = ['pointermove', 'pointerdown', 'keydown', 'wheel', 'focusin']

type Page = Pick<Document, 'addEventListener' | 'hidden' | 'activeElement' | 'hasFocus'>

/**
 * [U24] Reports whether the page is unattended, whenever that changes: it is hidden, or nobody has touched it for a
 * while. Returns a function that stops watching.
 */
export function watchAttention(page: Page, timers: Timers, report: (isUnattended: boolean) => void): () => void {
  let isUnattended = false
  let cancel = (): void => {}
  const set = (now: boolean): void => {
    if (now !== isUnattended) report((isUnattended = now))
  }
  // Input in the preview's frame does not reach this document.
  const isInFrame = (): boolean => page.activeElement?.tagName === 'IFRAME' && page.hasFocus()
  const restart = (): void => {
    cancel()
    set(page.hidden)
    if (!page.hidden) cancel = timers.after(UNATTENDED_AFTER, () => (isInFrame() ? restart() : set(true)))
  }
  const listening = new AbortController()
  for (const type of [...INPUTS, 'visibilitychange'])
    page.addEventListener(type, restart, { capture: true, passive: true, signal: listening.signal })
  restart()
  return () => {
    listening.abort()
    cancel()
    set(false)
  }
}
