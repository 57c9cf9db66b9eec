import fs from 'node:fs'
import { frozen } from './fixture-site/paths.ts'
import { ENGINES, press, shows, write } from './other-engines.ts'
import { test } from './test.ts'

const LESSON = '01-rest-apis/02-errors'
const OWN = `# my_own_work\n${fs.readFileSync(frozen(LESSON, 'solution/orders/main.py'), 'utf8')}`

const goTo = (address: string): void => void (location.hash = address)

test.describe.configure({ timeout: 1_200_000 })

for (const [name, run] of Object.entries(ENGINES)) {
  test(`[U89] [U97] in ${name}, work passes to a second tab, earns its pass and is defended`, ({ baseURL }) =>
    run(`${baseURL}#/lesson/${LESSON}`, async (engine) => {
      await write(engine, '# my_first_words')
      await shows(engine, /my_first_words/)
      await engine.openTab(`${baseURL}#/lesson/${LESSON}`)
      await shows(engine, /my_first_words[^]*Read-only/)
      await press(engine, 'Edit here')
      await shows(engine, /my_first_words[^]*Saved/)

      await write(engine, OWN)
      await press(engine, 'Check')
      await shows(engine, /You can now[^]*Defend your code/)
      await engine.reload()
      await engine.evaluate(goTo, `/defend/${LESSON}`)
      await press(engine, 'Begin the defence')
      await shows(engine, /Challenge 1 of 5[^]*(Review|Catch) it/)
      await engine.evaluate(goTo, '/')
      await engine.reload()
      await shows(engine, /Unfinished[^]*defence/i)
      await press(engine, 'Daily review')
      await shows(engine, /A challenge on the code[^]*(Review|Catch) it/)
    }))

  test(`[U91] in ${name}, a paused drill stays paused after a reload, and can be handed in`, ({ baseURL }) =>
    run(`${baseURL}#/sitting/08-capstone/01-incident-drill`, async (engine) => {
      await press(engine, 'Begin')
      await shows(engine, /time left/)
      await press(engine, 'Pause')
      await shows(engine, /Resume/)
      await engine.reload()
      await press(engine, 'Resume')
      await press(engine, 'Hand in…')
      await press(engine, 'Hand in')
      await shows(engine, /\d+ of \d+ points/)
    }))

  test(`[U89] in ${name}, a project and a draft outlast a reload`, ({ baseURL }) =>
    run(`${baseURL}#/playground`, async (engine) => {
      await press(engine, 'REST API')
      await write(engine, '# my_project')
      await engine.reload()
      await shows(engine, /my_project/)
      await engine.evaluate(goTo, '/write')
      await press(engine, 'Start with a small example')
      await write(engine, 'my_draft')
      await engine.reload()
      await shows(engine, /my_draft/)
    }))
}
