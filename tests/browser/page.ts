import type { BrowserContext, Page } from '@playwright/test'

// The benchmarks use these steps too. So they wait with `waitFor`, which follows the page's time limit: outside a test,
// `expect` gives up after five seconds.

/** The address of a lesson with two services. */
export const LESSON = './#/lesson/04-resilience/01-timeouts'
/** For tests of the sandbox alone. The first page plays a run, which takes most of a core without a graphics card. */
export const EMPTY_PAGE = '404.html'
export const PHONE = { width: 390, height: 844 }
export const LAPTOP = { width: 1280, height: 720 }
export const DESKTOP = { width: 1440, height: 900 }

/** Opens a lesson, and waits until its editor accepts typing. */
export async function openLesson(page: Page, address = LESSON): Promise<void> {
  await page.goto(address)
  await editorReady(page)
}

/** Waits until the editor accepts typing. If the lesson opens in Watch, changes to Write. */
export async function editorReady(page: Page): Promise<void> {
  const line = page.locator('.monaco-editor .view-line').filter({ visible: true })
  const watching = page.getByRole('button', { name: 'Watch', exact: true, pressed: true })
  await line.or(watching).first().waitFor()
  if (await watching.isVisible()) await chooseLayout(page, 'Write')
  await line.first().waitFor()
}

export const chooseLayout = (page: Page, name: 'Write' | 'Watch'): Promise<void> =>
  page.getByRole('group', { name: 'Layout' }).getByRole('button', { name, exact: true }).click()

/**
 * Keeps the sandbox from loading, so that it takes no processor time and shows no error. The map still gets its list of
 * packages. Returns a function that lets the sandbox come.
 */
export async function holdSandbox(within: Pick<Page | BrowserContext, 'route'>): Promise<() => void> {
  const { promise, resolve } = Promise.withResolvers<void>()
  await within.route(/\/sandbox\/(?!manifest\.json)/, (route) => void promise.then(() => route.continue()))
  return resolve
}

/** Python starts slowly while other tests keep the machine busy. */
export const SLOW = { timeout: 90_000 }

/** Brings the map back if typing has folded it away. A click from a script leaves the focus in the editor. */
export const showMap = (page: Page): Promise<void> =>
  page.getByRole('button', { name: 'Show map' }).evaluateAll((all: HTMLElement[]) => all[0]?.click())

/** Waits until the map shows these services as ready, or as healthy if they have a health check. */
export async function servicesReady(page: Page, ...services: string[]): Promise<void> {
  await showMap(page)
  for (const service of services)
    await page.getByRole('button', { name: new RegExp(`^(Service|Function) ${service}.*\\b(ready|healthy)`) }).waitFor()
}

/** Moves the cursor to the very start of the file, and types. */
export async function typeAtStart(page: Page, text: string): Promise<void> {
  await codeArea(page).click()
  await page.keyboard.press('ControlOrMeta+Home')
  await page.keyboard.type(text)
}

export const code = (page: Page) => page.getByTestId('editor').locator('.view-lines')

/**
 * The part of the editor that is in view, for clicking. `code` is as tall as the file, so Playwright may scroll to its
 * middle before a click, and Monaco follows that a frame later, when the keys may already have been pressed.
 */
export const codeArea = (page: Pick<Page, 'getByTestId'>) => page.getByTestId('editor').locator('.editor-scrollable')

/** Opens a panel by its tab, or by the menu with the tabs that do not fit. */
export async function openPanel(page: Page, title: string): Promise<void> {
  const tab = page.getByRole('tab', { name: new RegExp(`^${title}`) })
  const more = page.getByRole('button', { name: 'More', exact: true }).and(page.locator('[role=tablist] + *'))
  const item = page.getByRole('menuitem', { name: title })
  const selected = tab.and(page.getByRole('tab', { selected: true }))
  // The tab may move into the menu at any time, so the click itself chooses between the two.
  await tab.or(more).first().click()
  await selected.or(item).first().waitFor()
  if (!(await selected.isVisible())) await item.click()
  await selected.waitFor()
}

/** Chooses an entry of the header's menu, or of the menu that another button opens. */
export async function chooseInMenu(page: Page, name: string | RegExp, menu = 'Menu'): Promise<void> {
  await page.getByRole('button', { name: menu, exact: true }).click()
  await page.getByRole('menuitem', { name }).click()
}

/** Opens a file of the project through the palette. */
export async function openFile(page: Page, path: string): Promise<void> {
  await page.keyboard.press('ControlOrMeta+k')
  await page.getByRole('searchbox', { name: 'Search commands, files and lessons' }).fill(path)
  // The search also finds lessons that mention the file.
  await page.getByRole('menuitem', { name: new RegExp(`^Files\\s*${path.replaceAll('.', '\\.')}$`) }).click()
}

/** Replaces the open file by pasting, because the editor would indent typed lines. */
export async function replaceFile(page: Page, text: string): Promise<void> {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await codeArea(page).click()
  await page.keyboard.press('ControlOrMeta+a')
  await page.evaluate((content) => navigator.clipboard.writeText(content), text)
  await page.keyboard.press('ControlOrMeta+v')
}
