import { nextUint32 } from '../../../../src/lib/random.ts'
import type { Browser, Trouble } from '../browser.ts'
import { Computer } from './computer.ts'
import type { School } from './school.ts'
import { buildSite, IDS } from './site.ts'
import { StoresTab, type Host } from './tab.ts'

/** Long enough (ms) for a tab to notice that the owner of its draft has crashed, and to retry a save. */
const REST = 5500

/** Starts a browser whose tabs run the real stores and their storage code. With a `school`, that serves the page. */
export async function launchStores(seed: number, school?: School): Promise<Browser> {
  const computer: Computer = new Computer(seed, (path, init) => school!.respond(path, init, computer.now - began))
  const began = computer.now
  let site = buildSite(1)
  const tabs = new Set<StoresTab>()
  const host: Host = {
    ...{ computer, tabs, isSchool: school !== undefined, site: () => site },
    createSession: (learner, isShared) => school!.createSession(learner, isShared, computer.now - began),
  }
  const setOffline = (isOffline: boolean): void => {
    computer.isOffline = isOffline
    for (const tab of tabs) tab.announce(isOffline ? 'offline' : 'online')
  }
  const troubles: Record<Trouble, () => unknown> = {
    'go offline': () => setOffline(true),
    'go online': () => setOffline(false),
    'pass midnight': () => (computer.now = new Date(computer.now).setHours(24 + 9, 0, 0, 0)),
    'update the site': () => (site = buildSite(site.version + 1)),
    'fill the storage': () => (computer.databases.isFull = true),
    'free the storage': () => (computer.databases.isFull = false),
    'drop the database': () => computer.databases.drop(nextUint32(computer.random) % 2 === 0),
    'kill the sandbox': () => [...tabs].map(({ page }) => page?.killSandbox()),
  }

  const errors: string[] = []
  const noteError = (error: unknown): void => void errors.push(error instanceof Error ? error.stack! : String(error))
  process.on('unhandledRejection', noteError).on('uncaughtException', noteError)
  return {
    isSchool: host.isSchool,
    lessonIds: IDS,
    accountIds: school?.accountIds ?? {},
    async openTab() {
      const tab = new StoresTab(host)
      tabs.add(tab)
      return tab
    },
    cause: async (trouble) => void troubles[trouble](),
    async rest() {
      await computer.pass(REST)
      for (const tab of tabs) if (!tab.isHidden) void tab.page?.refresh()
      await computer.work()
    },
    stored: async () => [
      ...computer.local,
      ...[...tabs].flatMap(({ session }) => [...session]),
      ...computer.databases.read(),
    ],
    takeErrors: () => errors.splice(0),
    async [Symbol.asyncDispose]() {
      for (const tab of tabs) await tab.close(true)
      await computer.work()
      process.off('unhandledRejection', noteError).off('uncaughtException', noteError)
    },
  }
}
