import fs from 'node:fs'
import { frozen } from './fixture-site/paths.ts'
import { SLOW } from './page.ts'
import { expect, test } from './test.ts'
import { IPHONE } from './user-agents.ts'
import { inWebKit } from './webkit.ts'

const LESSON = '01-rest-apis/01-first-endpoint'
/** WebDriver's code for the key. */
const CONTROL = '\uE009'

function paste(text: string): void {
  const clipboardData = new DataTransfer()
  clipboardData.setData('text/plain', text)
  document.activeElement!.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }))
}

test('[K22] in WebKit with an iPhone’s user agent, a lesson fails on the starter and passes when solved', async ({
  baseURL,
}) => {
  test.setTimeout(240_000)
  await inWebKit(
    `${baseURL}#/lesson/${LESSON}`,
    async ({ send, evaluate }) => {
      const shows = (text: RegExp) => expect.poll(() => evaluate(() => document.body.innerText), SLOW).toMatch(text)
      const click = async (xpath: string) => {
        const [element] = Object.values((await send('element', { using: 'xpath', value: xpath })) as object)
        await send(`element/${element}/click`, {})
      }
      const check = () => click('//button[normalize-space()="Check"][not(@disabled)]')
      await send('timeouts', { implicit: SLOW.timeout })
      expect(await evaluate(() => navigator.userAgent)).toBe(IPHONE)
      // A newcomer has only the current step's check.
      await click('//button[@aria-label="Show everything"]')
      await check()
      await shows(/\d of \d checks pass/)

      await click('//*[@data-testid="editor"]//*[contains(@class, "editor-scrollable")]')
      const selectAll = ['keyDown', 'keyUp'].flatMap((type) => [CONTROL, 'a'].map((value) => ({ type, value })))
      await send('actions', { actions: [{ type: 'key', id: 'keyboard', actions: selectAll }] })
      await evaluate(paste, fs.readFileSync(frozen(LESSON, 'solution/orders/main.py'), 'utf8'))
      await shows(/list_orders/)
      await check()
      await shows(/All checks pass/)
    },
    [`--user-agent=${IPHONE}`],
  )
})
