import { expect, test } from './test.ts'
import { code, editorReady, holdSandbox, LESSON, openFile, openLesson, typeAtStart } from './page.ts'

test.beforeEach(({ context }) => holdSandbox(context))

test('a tab closed in mid-edit loses nothing', async ({ page, context }) => {
  await openLesson(page)
  await typeAtStart(page, '# the last word')
  // Close immediately, long before the debounced save.
  const closed = page.waitForEvent('close')
  await page.close({ runBeforeUnload: true })
  await closed
  const next = await context.newPage()
  await openLesson(next)
  await expect(code(next)).toContainText('# the last word')
})

test('[U6] what an older page has journalled opens whole, and typing into 3 MB of files journals what was typed', async ({
  page,
}) => {
  const files = Object.fromEntries(
    Array.from({ length: 300 }, (_, i) => [
      `orders/parts/p${i}.py`,
      `part = ${i}\n${'value = "some ten kilobytes of it"\n'.repeat(300)}`,
    ]),
  )
  const older = {
    lessonId: '04-resilience/01-timeouts',
    version: 1,
    edits: files,
    open: ['orders/parts/p7.py'],
    active: 'orders/parts/p7.py',
  }
  await page.addInitScript(() => {
    const written: string[] = []
    const setItem = Storage.prototype.setItem
    Storage.prototype.setItem = function (key, text) {
      written.push(text)
      setItem.call(this, key, text)
    }
    Object.assign(window, { written })
  })
  await page.goto('./icon.svg')
  await page.evaluate(
    (draft) => localStorage.setItem(`faultline:journal:${draft.lessonId}`, JSON.stringify(draft)),
    older,
  )
  await openLesson(page)
  await expect(code(page)).toContainText('part = 7')
  await expect(page.getByText('Saved in this browser')).toBeVisible()
  await typeAtStart(page, '# in the midst of it')
  const longest = await page.evaluate(() =>
    Math.max(...(window as unknown as { written: string[] }).written.map((text) => text.length)),
  )
  expect(longest).toBeLessThan(2000)
  await page.reload()
  await expect(code(page)).toContainText('# in the midst of it')
  await openFile(page, 'orders/parts/p299.py')
  await expect(code(page)).toContainText('part = 299')
})

test('a reload in mid-edit loses nothing, and the same file is in front', async ({ page }) => {
  await openLesson(page)
  await openFile(page, 'compose.yaml')
  await typeAtStart(page, '# kept')
  await page.reload()
  await editorReady(page)
  await expect(page.getByRole('button', { name: /^compose\.yaml/, pressed: true })).toBeVisible()
  await expect(code(page)).toContainText('# kept')
})

test('the second tab on a lesson only reads, follows the first, and may take over', async ({ page, context }) => {
  await openLesson(page)
  const second = await context.newPage()
  await openLesson(second)
  await expect(second.getByText('This lesson is open in another tab.')).toBeVisible()
  // An unedited file opens at its task (U51).
  await typeAtStart(second, '')
  await typeAtStart(page, '# from one')
  await expect(code(second)).toContainText('# from one')

  await typeAtStart(second, '# ignored')
  await expect(code(second)).not.toContainText('# ignored')

  await second.getByRole('button', { name: 'Edit here' }).click()
  await expect(page.getByText('This lesson is open in another tab.')).toBeVisible()
  await typeAtStart(second, '# from two')
  await expect(code(page)).toContainText('# from two')
  await expect(code(page)).toContainText('# from one')
})

test('[U96] [U97] the second tab takes over by itself, with the last words of one that has closed', async ({
  page,
  context,
}) => {
  // Only the journal has the words.
  await page.addInitScript(() => {
    IDBObjectStore.prototype.put = () => {
      throw new DOMException('full', 'QuotaExceededError')
    }
  })
  await openLesson(page)
  const second = await context.newPage()
  await openLesson(second)
  await typeAtStart(second, '')
  await typeAtStart(page, '# the last words')
  await page.close()
  await expect(second.getByText('Saved in this browser')).toBeVisible()
  await expect(code(second)).toContainText('# the last words')
})

test('[U99] a connection to the database that is lost without an event is opened again', async ({ page }) => {
  await page.addInitScript(() => {
    const { open } = IDBFactory.prototype
    IDBFactory.prototype.open = function (...args) {
      const request = open.apply(this, args)
      addEventListener('drop-connections', () => request.result.close())
      return request
    }
  })
  await openLesson(page)
  await page.evaluate(() => dispatchEvent(new Event('drop-connections')))
  await typeAtStart(page, '# kept')
  await expect(page.getByText('Saved in this browser')).toBeVisible()
  expect(await page.evaluate(() => Object.keys(localStorage).filter((key) => key.includes('journal')))).toEqual([])
})

test('two versions that could not hear of each other: nothing is overwritten until the learner chooses', async ({
  browser,
}) => {
  const context = await browser.newContext()
  await holdSandbox(context)
  // Without BroadcastChannel, the tabs cannot communicate. Only the stored version number protects the work.
  await context.addInitScript(() => {
    Reflect.deleteProperty(window, 'BroadcastChannel')
  })
  const [one, two] = [await context.newPage(), await context.newPage()]
  await openLesson(one)
  await openLesson(two)
  await typeAtStart(one, '# one')
  await expect(one.getByText('Saved in this browser')).toBeVisible()
  await typeAtStart(two, '# two')
  await expect(two.getByText('Another tab has saved different edits to this lesson.')).toBeVisible()
  await two.getByRole('button', { name: 'Keep these' }).click()
  await expect(two.getByText('Saved in this browser')).toBeVisible()
  await Promise.all([one.close(), two.close()])
  const third = await context.newPage()
  await openLesson(third)
  await expect(code(third)).toContainText('# two')
  await expect(code(third)).not.toContainText('# one')
  await context.close()
})

test('[U10] a corrected lesson keeps the work, shows what changed, and adds it to the learner’s file', async ({
  page,
}) => {
  await openLesson(page)
  await typeAtStart(page, '# mine\n')
  await expect(page.getByText('Saved in this browser')).toBeVisible()
  // The work began with an edition that had another last line.
  await page.evaluate(
    () =>
      new Promise<void>((resolve, reject) => {
        const opening = indexedDB.open('faultline')
        opening.onerror = () => reject(opening.error)
        opening.onsuccess = () => {
          const drafts = opening.result.transaction('drafts', 'readwrite').objectStore('drafts')
          const reading = drafts.getAll()
          reading.onsuccess = () => {
            const draft = reading.result[0]
            draft.start['orders/main.py'] += 'old = 1\n'
            draft.edits['orders/main.py'] += 'old = 1\n'
            drafts.put(draft).onsuccess = () => {
              opening.result.close()
              resolve()
            }
          }
        }
      }),
  )
  await page.reload()
  await editorReady(page)
  const notice = page.getByRole('status').filter({ hasText: 'This lesson was corrected: orders/main.py.' })
  await notice.getByRole('button', { name: 'See what changed' }).click()
  await expect(page.getByRole('dialog').locator('.monaco-diff-editor')).toBeVisible()
  await page.getByRole('button', { name: 'Add it to my file' }).click()
  await expect(page.getByText('Your file already has this correction.')).toBeVisible()
  await page.getByRole('dialog').getByRole('button', { name: 'Done' }).click()
  await expect(notice).toHaveCount(0)
  await expect(code(page)).toContainText('# mine')
  await page.keyboard.press('ControlOrMeta+End')
  await expect(code(page)).not.toContainText('old = 1')
})

test('where storage is blocked the page says so, and work goes on', async ({ page }) => {
  await page.addInitScript(() => {
    const refuse = () => {
      throw new DOMException('blocked', 'SecurityError')
    }
    Object.defineProperty(window, 'localStorage', { get: refuse })
    IDBFactory.prototype.open = refuse
  })
  await openLesson(page)
  await expect(page.getByText('The browser blocks storage for this site.')).toBeVisible()
  await typeAtStart(page, '# still here')
  await expect(code(page)).toContainText('# still here')
  await expect(page.getByText('Kept in this tab only')).toBeVisible()
})

test('where storage is full the page says so, and saves again once there is room', async ({ page }) => {
  await page.addInitScript(() => {
    const put = IDBObjectStore.prototype.put
    Object.assign(window, { storageIsFull: true })
    IDBObjectStore.prototype.put = function (...args) {
      if ((window as unknown as { storageIsFull: boolean }).storageIsFull)
        throw new DOMException('full', 'QuotaExceededError')
      return put.apply(this, args)
    }
  })
  await openLesson(page)
  await typeAtStart(page, '# one')
  await expect(page.getByText('The browser’s storage for this site is full.')).toBeVisible()
  await page.evaluate(() => Object.assign(window, { storageIsFull: false }))
  await typeAtStart(page, '# two')
  await expect(page.getByText('Saved in this browser')).toBeVisible()
  await page.goto('./')
  await page.goto(LESSON)
  await editorReady(page)
  await expect(code(page)).toContainText('# two')
})
