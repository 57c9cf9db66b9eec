import { createHash } from 'node:crypto'
import { createStore } from 'zustand/vanilla'
import { syncProgressToPlatform } from '../../../../src/page/school/platform/adapters/report-progress.ts'
import type { Session } from '../../../../src/page/school/platform/adapters/session.ts'
import type { Lesson } from '../../../../src/contract/lesson.ts'
import { createStores } from '../../../../src/page/shell/stores/stores.ts'
import { initialPlatformState } from '../../../../src/page/school/platform/stores/state.ts'
import { filesMessage, resultMessage, type Message } from '../../../../src/page/school/platform/messages.ts'
import { fakeBrowser, lesson } from '../../fakes.ts'

export const APP = 'orders/app.py'
export const STARTER = Array.from({ length: 20 }, (_, i) => `line_${i + 1} = ${i + 1}\n`).join('')
const lessonOf = (name: string, points: number): Lesson => ({
  ...lesson,
  id: `01-part/${name}`,
  title: name,
  points,
  start: { [APP]: STARTER },
  open: [APP],
})
export const LESSONS = [lessonOf('first', 10), lessonOf('second', 30), lessonOf('third', 40)] as const

/** Text that compresses to about `length` characters. */
export const noise = (length: number, seed = ''): string =>
  createHash('shake256', { outputLength: Math.floor(length * 0.75) })
    .update(seed)
    .digest('base64')

/** Lets everything finish that waits for no timer. */
export async function idle(): Promise<void> {
  for (let i = 0; i < 5; i++)
    await new Promise((resolve) => {
      setImmediate(resolve)
    })
}

const wordsOf = (message: Message | null): string => (message === null ? '' : `${message.title} ${message.text}`)

let [browsers, now] = [0, Date.UTC(2026, 11, 20)]

/** A browser with empty storage. `open` opens the page in it, with the real stores, for a platform's session. */
export function freshBrowser() {
  const storage = fakeBrowser()
  const name = `browser-${++browsers}`
  let versions: unknown

  async function open(
    session: Session,
    {
      lessons = LESSONS as readonly Lesson[],
      only = null as string | null,
      variants = null as readonly Lesson[] | null,
      earlier = [] as Lesson[],
    } = {},
  ) {
    const [tab, own] = [storage.tab(), storage.tab()]
    const lessonAt = (id: string): Lesson => lessons.find((one) => one.id === id)!
    const stores = createStores({ cards: lessons, loadLesson: async (id) => lessonAt(id) }, tab.ports)
    const platform = createStore(() => initialPlatformState(only))
    const visited: string[] = []
    const follower = syncProgressToPlatform(
      session,
      lessons.filter(({ id }) => only === null || id === only),
      stores.progress,
      {
        ...own.ports,
        platform,
        now: () => (now += 1000),
        newId: () => name,
        goTo: (address) => visited.push(address),
        variantsOf: async (id) => variants ?? [lessonAt(id)],
        earlierEditions: async () => earlier,
        versions: {
          read: () => versions,
          write: (value) => {
            versions = value
          },
        },
      },
    )
    await follower.restored
    await idle()
    return {
      platform,
      visited,
      progress: () => stores.progress.getState().byLesson,
      says: (id: string | null = null) => wordsOf(resultMessage(platform.getState(), id, lessons)),
      saysOfFiles: (id: string | null = null) => wordsOf(filesMessage(platform.getState(), id, lessons)),
      /** Records a run of a lesson's two checks. */
      async earn({ id, points: pointsMax }: Lesson, points = pointsMax) {
        const passed = points === pointsMax ? ['a', 'b'] : ['a']
        await stores.progress.getState().merge([{ lessonId: id, passed, total: 2, points, pointsMax }])
        await idle()
      },
      async edit(one: Lesson, text: string, path = APP) {
        const opened = await stores.openLesson(one)
        const { files, edit, add } = opened.workspace.getState()
        if (path in files) edit(path, text)
        else add(path, text)
        await opened.dispose()
        await idle()
      },
      async files(one: Lesson) {
        const opened = await stores.openLesson(one)
        await opened.dispose()
        return opened.workspace.getState().files
      },
      async wait(ms: number) {
        own.timers.pass(ms)
        await idle()
      },
      async close() {
        follower.end()
        own.end()
        await idle()
      },
    }
  }
  return { open, storage }
}
