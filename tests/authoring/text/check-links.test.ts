import { describe, expect, it } from 'vitest'
import { checkLinks } from '../../../src/authoring/text/check-links.ts'
import { planMoves } from '../../../src/authoring/text/moves.ts'
import { FRONT, lessonFiles, parse } from '../../course/lesson/helpers.ts'

const START = `LIMIT = 3


@app.post("/webhooks")
async def webhook(request):
    return store(request)


@app.get("/orders/{id}")
async def show_order(
    id: str,
) -> dict:
    return ORDERS[id]


def store(request):
    pass
`
const FILES = {
  'start/orders/main.py': START,
  'start/compose.yaml': 'services:\n  orders:\n    build: ./orders\n    command: uvicorn main:app\n    ports: [8001]\n',
  'start/orders/db.py': 'URL = ""\n',
  'solution/orders/main.py': `${START}\n\ndef refund():\n    pass\n`,
}
const front = FRONT.replace('faults:', '  - name: Show the stock\n    url: http://orders:8001/stock\nfaults:')

function check(body: string) {
  const { lesson, script, problems } = parse(lessonFiles(FILES, { front, body }))
  expect(problems).toEqual([])
  return checkLinks(lesson, planMoves(lesson, script!).moves)
}

describe('[D63] a link', () => {
  it.each([
    [
      "[the webhook's handler](file:orders/main.py#L13)",
      'leads to line 13, in `show_order`, but its words fit `webhook`',
    ],
    ['[`store`](file:orders/main.py#webhook)', 'its words fit `store`'],
    ['[`LIMIT`](file:orders/main.py#webhook)', 'its words fit `LIMIT`'],
    ['[the stock](request:create-an-order)', 'its words fit “Show the stock”'],
    ['[its ports](<file:compose.yaml#"build:">)', 'its words fit `ports: [8001]`'],
    ['[the limit](file:orders/main.py#L2)', 'an empty line'],
    ['[db.py](file:orders/main.py)', 'its words fit orders/db.py'],
    ['[the refund](file:orders/main.py#refund)', 'has no `refund` at this point'],
    ['[create another order](request:show-the-stock)', 'its words fit “Create an order”'],
    ['[the logs](panel:traces)', 'its words fit “Logs”'],
  ])('is wrong: %s', (link, message) =>
    expect(check(link).mistakes).toMatchObject([{ message: expect.stringContaining(message) }]),
  )

  it.each([
    "[the webhook's handler](file:orders/main.py#L4)",
    '[where the request is stored](file:orders/main.py#webhook)',
    '[`LIMIT` in main.py](file:orders/main.py#LIMIT)',
    '[the limits of a request](file:orders/main.py#webhook)',
    '[the service](<file:compose.yaml#"build:">)',
    '[try again](request:create-an-order)',
    '[show the stock, before you create an order](request:show-the-stock)',
    '::: exercise Refund\nwhen: check test_one passes\n\nWrite [`refund`](file:orders/main.py#refund).\n:::',
  ])('is right: %s', (link) => expect(check(link)).toEqual({ mistakes: [], notes: [] }))

  it('gets a note if its line could be a name', () =>
    expect(check('[this](file:orders/main.py#L5)').notes).toMatchObject([
      { help: expect.stringContaining('#webhook') },
    ]))
})
