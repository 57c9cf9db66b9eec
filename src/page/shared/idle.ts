/** Runs `work` once the browser is idle, or after `timeout` ms. Returns a function that cancels it. */
export function whenIdle(work: () => void, timeout: number): () => void {
  if (typeof requestIdleCallback === 'undefined') {
    const timer = setTimeout(work, 200)
    return () => clearTimeout(timer)
  }
  const idle = requestIdleCallback(work, { timeout })
  return () => cancelIdleCallback(idle)
}

/** Lets the browser handle events between two long pieces of work. */
export const nextTask = (): Promise<void> =>
  new Promise((resolve) => {
    setTimeout(resolve)
  })

/** Resolves after the work that the page's parts schedule for idle time as they mount, such as loading the editor. */
export const afterIdleWork = (): Promise<void> =>
  new Promise((resolve) => {
    whenIdle(() => whenIdle(resolve, 1000), 1000)
  })
