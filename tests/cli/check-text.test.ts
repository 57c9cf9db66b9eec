import fs from 'node:fs'
import path from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import type { VariantReport } from '../../src/authoring/variant-report.ts'
import { course, lesson } from './course.ts'
import { faultline, folder } from './faultline.ts'

vi.setConfig({ testTimeout: 240_000 })

const shop = (paid: string): string => `import asyncio

from fastapi import FastAPI

app = FastAPI()


@app.post("/orders", status_code=201)
async def place():
    print("placed o-7")
    return {"id": "o-7"}


@app.get("/orders/o-7")
async def show():
    await asyncio.sleep(2)
    return {"id": "o-7", "paid": ${paid}}
`

const SAVED = `requests:
  - {name: Place, method: POST, url: "http://greeter:8001/orders"}
  - {name: Show, url: "http://greeter:8001/orders/{{id}}"}
faults:
  - {name: Outage, spec: {type: http_abort, httpStatus: 503}, scope: {to: greeter}}
sources:`

const TEXT = `::: exercise Order
when: service greeter logs "placed o-7"
when: request show gets 200 with {"paid": false}

[Place an order](request:place), and [look at it](request:show).
:::

::: predict Is it paid?
request: place
request: show

- Yes
  when: gets {"paid": true}
- [x] No, it returns 200 and says so
  when: gets {"paid": false}
:::

::: exercise Break it
when: request place gets 503 while fault outage
when: fault outage is cleared
when: request show gets no response

[Break it](fault:outage), [try](request:place), and [undo that](do:clear). [Look](request:show), and
[meanwhile crash it](<do:meanwhile; crash greeter>).
:::

::: exercise Fix it
when: check test_status passes
when: request show gets {"paid": true} after 2s

Change [\`show\`](file:greeter/main.py#show), and [look again](request:show).
:::
`

function write(text: string) {
  const source = lesson()
    ['lesson.md']!.replace('sources:', SAVED)
    .replace(/Say hello\.\n$/, () => text)
  const files = {
    'lesson.md': source,
    'start/greeter/main.py': shop('False'),
    'solution/greeter/main.py': shop('True'),
  }
  const { dir, remove } = folder(course(lesson(files)))
  onTestFinished(remove)
  const check = async (...options: string[]) => {
    const { code, stdout } = await faultline(dir, 'check', '--text', '--json', '--jobs=1', ...options)
    return { code, reports: JSON.parse(stdout).lessons[0].variants as VariantReport[] }
  }
  const lineOf = (words: string): number => source.slice(0, source.indexOf(words)).split('\n').length
  return { check, lineOf, file: path.join(dir, 'lessons/01-part/01-hello/lesson.md') }
}

it('[D60] [D62] [D64] a text that can be followed passes, and rewording it runs nothing again', async () => {
  const { check, file } = write(TEXT)
  expect(await check('--no-cache')).toMatchObject({
    code: 0,
    reports: [
      { name: 'exercises', problems: [], summary: '3 exercises ticked', cached: false },
      { name: 'prediction 1', problems: [], summary: expect.stringContaining('greeter returned 200 OK after 2 s') },
    ],
  })
  const edit = (old: string, next: string) => fs.writeFileSync(file, fs.readFileSync(file, 'utf8').replace(old, next))
  edit('[Place an order]', 'Now\n[order something]')
  expect((await check()).reports).toMatchObject([{ cached: true }, { cached: true }])
  edit('(do:clear)', '(<do:wait 1s>)')
  expect((await check()).reports).toMatchObject([{ ok: false }, { cached: true }])
})

it('[D60] [D61] each mistake is reported at its line, with what happened instead', async () => {
  const { check, lineOf } = write(
    TEXT.replace('logs "placed o-7"', 'logs "placed o-8"')
      .replace('gets 503', 'gets 403')
      .replace('- Yes', '- [x] Yes')
      .replace('- [x] No', '- No')
      // This has come true earlier, but not in this exercise.
      .replace('{"paid": true} after 2s', '{"paid": false} after 2s'),
  )
  const at = (words: string, message: string) => expect.stringContaining(`lesson.md:${lineOf(words)}: ${message}`)
  expect(await check()).toMatchObject({
    code: 1,
    reports: [
      {
        problems: [
          at('o-8', '“Order” waits for greeter to log “placed o-8”'),
          at('gets 403', '“Break it” waits for “Place” to get 403 while “Outage” is active, but it got 503'),
          at(
            'false} after',
            '“Fix it” waits for “Show” to get a response with {"paid":false} after at least 2 s, but it got 200 with {"paid":true}',
          ),
        ],
      },
      { problems: [at('[x] Yes', 'the marked answer is “Yes”, but the lab confirms “No, it returns 200')] },
    ],
  })
})

it('[D61] [D62] an answer must be marked and agree with its words, and a value must have come', async () => {
  const predict = (answer: string): string =>
    `::: predict What?\nrequest: place\n\n- OK\n  when: gets 200\n- ${answer}\n:::\n\n`
  const { check } = write(`${predict('A 201')}${predict('[x] It refuses with 401')}[Look](request:show).\n`)
  expect((await check()).reports.flatMap(({ problems }) => problems)).toEqual([
    expect.stringContaining('“Show” needs {{id}}'),
    expect.stringContaining('has no marked answers'),
    expect.stringContaining('names the status 401, which no response has'),
  ])
})
