import type { BrowserContext, Page } from '@playwright/test'

/** Pyright and Ruff take twice as much processor time as opening a lesson, so only their own tests start them. */

/** The editor's two workers never answer, as if they were still loading. */
export async function withholdPythonHelp(context: BrowserContext): Promise<void> {
  await context.addInitScript(() => {
    window.Worker = new Proxy(Worker, {
      construct(Real, [url, options]: [URL, WorkerOptions?]) {
        const isWithheld = ['pyright', 'ruff'].includes(options?.name ?? '') && !('hasPythonHelp' in window)
        const silent = Object.assign(new EventTarget(), { postMessage() {}, terminate() {} })
        return isWithheld ? silent : new Real(url, options)
      },
    })
  })
}

/** Call it before the page loads. */
export async function allowPythonHelp(page: Page): Promise<void> {
  await page.addInitScript(() => Object.assign(window, { hasPythonHelp: true }))
}
