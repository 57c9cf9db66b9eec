import type { BrowserContext, Frame, Page } from '@playwright/test'

/**
 * Kills the renderer processes of a browser that this test has started, and with them the sandboxes. Returns the time at
 * which it did so.
 */
export async function killTabs(context: BrowserContext): Promise<number> {
  const session = await context.browser()!.newBrowserCDPSession()
  const listRenderers = async (): Promise<number[]> => {
    const { processInfo } = await session.send('SystemInfo.getProcessInfo')
    // process.kill takes 0 and negative ids for groups of processes, so exclude them.
    return processInfo.filter(({ id, type }) => type === 'renderer' && id > 1).map(({ id }) => id)
  }
  const killed = await listRenderers()
  for (const id of killed) process.kill(id, 'SIGKILL')
  const killedAt = performance.now()
  // Until Chromium notices that its spare renderer is dead, it hands that to the next tab, which then never opens.
  for (let left = killed; left.some((id) => killed.includes(id));) left = await listRenderers()
  return killedAt
}

/** Ends the process of a tab or a frame, as the system does when memory runs out. */
export async function crash(page: Page, target: Page | Frame = page): Promise<void> {
  const session = await page.context().newCDPSession(target)
  const crashed = new Promise((resolve) => {
    session.once('Inspector.targetCrashed', resolve)
  })
  await session.send('Inspector.enable')
  session.send('Page.crash').catch(() => {})
  await crashed
}
