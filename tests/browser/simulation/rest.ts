import type { Page, Request } from '@playwright/test'

/** Ends a wait for a page that hangs. A sitting's lab takes the longest to start. */
export const PATIENCE_MS = 240_000

/** Repeats `read` if the page restarts itself meanwhile, as it does for signing in and out. */
export async function despiteRestart<T>(page: Page, read: () => Promise<T>): Promise<T> {
  try {
    return await read()
  } catch (error) {
    if (!/Execution context was destroyed|navigat/.test(String(error))) throw error
    await page.waitForLoadState('domcontentloaded')
    return despiteRestart(page, read)
  }
}

/** Returns whether a sitting's replay has advanced, which takes minutes for an exam that ran overnight. */
async function waitWhileBusy(page: Page): Promise<boolean> {
  const words = await page.evaluate(() => ('eyes' in window ? eyes.findBusy() : ''))
  if (words === '') return false
  const options = { polling: 50, timeout: /lab|checking|Looking for the/.test(words) ? PATIENCE_MS : PATIENCE_MS / 6 }
  await page
    .waitForFunction((old) => !('eyes' in window) || eyes.findBusy() !== old, words, options)
    .catch((cause: unknown) => Promise.reject(new Error(`The page hangs: ${words}`, { cause })))
  return words.endsWith('%')
}

/** Returns a function that waits until the page has nothing left to do, or shows the browser's own error. */
export function watchWork(page: Page, onProgress: () => void): () => Promise<void> {
  /** The page itself cannot see its imports. */
  const loading = new Map<Request, PromiseWithResolvers<void>>()
  let requests = 0
  let signal: AbortSignal
  const end = (request: Request): void => {
    loading.get(request)?.resolve()
    loading.delete(request)
  }
  page.on('request', (request) => {
    const isCode = ['script', 'stylesheet', 'document'].includes(request.resourceType())
    if (!isCode || !request.url().startsWith('http') || request.url().includes('.worker-')) return
    // The requests of the previous document may never end.
    if (request.isNavigationRequest()) for (const old of loading.keys()) end(old)
    loading.set(request, Promise.withResolvers())
    requests++
  })
  page.on('requestfinished', end).on('requestfailed', end)
  page.on('close', () => loading.forEach(({ resolve }) => resolve()))

  async function isAtRest(): Promise<boolean> {
    const before = loading.size === 0 ? requests : NaN
    await Promise.all([...loading.values()].map(({ promise }) => promise))
    const isCalm = await page.evaluate(async () => {
      if (!('eyes' in window)) return true
      const look = () => `${eyes.findBusy()}${JSON.stringify(eyes.read())}`
      const first = look()
      return !(await hooks.finishWork()) && first === look() && eyes.findBusy() === ''
    })
    if (isCalm) return before === requests
    if (await waitWhileBusy(page)) {
      signal = AbortSignal.timeout(PATIENCE_MS)
      onProgress()
    }
    return false
  }

  return async () => {
    signal = AbortSignal.timeout(PATIENCE_MS)
    while (!(await despiteRestart(page, isAtRest))) signal.throwIfAborted()
  }
}
