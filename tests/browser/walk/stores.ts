import type { JSHandle } from '@playwright/test'
import type { PageStores } from '../../../src/page/shell/stores/stores.ts'
import type { LessonStores } from '../../../src/page/lab/stores/lesson-stores.ts'
import type { Page } from '../test.ts'

/** The page exposes nothing for tests, so this finds the stores among the props of the text's React ancestors. */
const storesWith = <Stores>(page: Page, member: keyof Stores & string): Promise<JSHandle<Stores>> =>
  page.getByRole('article', { name: 'Lesson text' }).evaluateHandle((text, name) => {
    interface Fiber {
      return: Fiber | null
      memoizedProps: { stores?: Record<string, unknown> } | null
    }
    let fiber = Object.entries(text).find(([key]) => key.startsWith('__reactFiber'))?.[1] as Fiber | null | undefined
    while (fiber && fiber.memoizedProps?.stores?.[name] === undefined) fiber = fiber.return
    if (!fiber) throw new Error(`No stores with \`${name}\` were found above the text.`)
    return fiber.memoizedProps!.stores!
  }, member as string) as Promise<JSHandle<Stores>>

export const lessonStores = (page: Page): Promise<JSHandle<LessonStores>> => storesWith<LessonStores>(page, 'run')

/** Returns a function that takes back all later choices of layout, sheet and panel. */
export async function rememberLayout(page: Page): Promise<() => Promise<void>> {
  const restore = await page.evaluateHandle(
    ([{ ui }, { settings }]) => {
      const [ofLesson, ofApp] = [ui.getState(), settings.getState()]
      return {
        run() {
          ui.setState(ofLesson)
          settings.setState(ofApp)
        },
      }
    },
    [await lessonStores(page), await storesWith<PageStores>(page, 'settings')] as const,
  )
  return () => restore.evaluate(({ run }) => run())
}
