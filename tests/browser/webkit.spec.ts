import fs from 'node:fs'
import { frozen } from './fixture-site/paths.ts'
import { press, runInWebKit, shows, write } from './other-engines.ts'
import { SLOW } from './page.ts'
import { expect, test } from './test.ts'
import { IPHONE } from './user-agents.ts'

const LESSON = '01-rest-apis/01-first-endpoint'

test('[K22] in WebKit with an iPhone’s user agent, a lesson fails on the starter and passes when solved', async ({
  baseURL,
}) => {
  test.setTimeout(240_000)
  await runInWebKit(
    `${baseURL}#/lesson/${LESSON}`,
    async (engine) => {
      expect(await engine.evaluate(() => navigator.userAgent)).toBe(IPHONE)
      // A newcomer has only the current step's check.
      await press(engine, 'Show everything')
      await press(engine, 'Check')
      await shows(engine, /\d of \d checks pass/)

      await write(engine, fs.readFileSync(frozen(LESSON, 'solution/orders/main.py'), 'utf8'))
      await shows(engine, /list_orders/)
      await press(engine, 'Check')
      await shows(engine, /All checks pass/)
    },
    { args: [`--user-agent=${IPHONE}`], patience: SLOW },
  )
})
