import { describe, expect, it } from 'vitest'
import { FRONT, html, lessonFiles, only, parse, withBody } from './helpers.ts'

/** The number of lines in the test lesson before its body. */
const BEFORE = lessonFiles()['lesson.md']!.split('Hello')[0]!.split('\n').length - 1
const exercise = (...lines: string[]) => `::: exercise Cut it\n${lines.join('\n')}\n\nDo it.\n:::\n`
const conditionOf = (line: string) => {
  const { lesson, problems } = withBody(exercise(`when: ${line}`))
  expect(problems).toEqual([])
  return lesson.steps![0]!.when[0]
}

describe('[D1] an exercise names what it waits for', () => {
  it('in lines that the page does not show', () => {
    const body = exercise('when: fault slow-payments is active', 'when: request create-an-order gets 5xx')
    expect(withBody(body).lesson.steps).toMatchObject([
      { id: 'cut-it', title: 'Cut it', when: [{ on: 'fault' }, { on: 'call' }] },
    ])
    expect(html(body)).toBe(
      '<div class="callout callout-exercise" role="note" data-step="cut-it"><p class="callout-title"><i class="tick" role="img" aria-label="To do"></i>Cut it</p>\n<p>Do it.</p>\n</div>\n',
    )
  })
  it('with the text right below them, too', () =>
    expect(html('::: exercise\nWhen : checks pass\nDo *it*.\n:::\n')).toContain('<p>Do <em>it</em>.</p>'))
  it('and has an id of its own where several are called the same', () => {
    expect(withBody(exercise('when: checks pass').repeat(2)).lesson.steps!.map(({ id }) => id)).toEqual([
      'cut-it',
      'cut-it-2',
    ])
  })
  it('and keeps its id, and so its ticks, when it is retitled', () => {
    const body = exercise('was: Break the link', 'when: checks pass') + exercise('when: checks pass')
    expect(withBody(body).lesson.steps!.map(({ id }) => id)).toEqual(['break-the-link', 'cut-it'])
    expect(html(body)).not.toContain('was:')
  })
  it('[U25] and may name its layout, with or without a condition', () => {
    expect(html(exercise('layout: Watch'))).toContain('role="note" data-layout="watch"><p class="callout-title">Cut it')
    expect(withBody(exercise('layout: write', 'when: checks pass')).lesson.steps![0]!.when).toHaveLength(1)
    expect(withBody(exercise('layout: wide')).problems).toMatchObject([
      { line: BEFORE + 2, message: 'there is no layout wide', help: expect.stringContaining('`layout: watch`') },
    ])
  })
  it('or is an ordinary one', () => expect(withBody('::: exercise\nDo it.\n:::\n').lesson.steps).toBeUndefined())

  const slow = { spec: { type: 'latency' }, to: 'orders' }
  const create = { service: 'orders', method: 'POST', path: '/orders' }
  it.each([
    ['fault slow-payments is active', { on: 'fault', is: 'armed', fault: slow }],
    ['fault:slow-payments', { on: 'fault', is: 'armed', fault: slow }],
    ['fault Slow payments cleared.', { on: 'fault', is: 'cleared', fault: slow }],
    ['request create-an-order gets 201 within 0.8 s', { on: 'call', to: create, gets: { status: '201', within: 800 } }],
    [
      'request create-an-order gets a response after 3s',
      { on: 'call', to: create, gets: { status: 'any', after: 3000 } },
    ],
    ['request create-an-order gets no response', { on: 'call', to: create, gets: { status: 'none' } }],
    ['request create-an-order fails', { on: 'call', to: create, gets: { status: 'none' } }],
    ['request create-an-order', { on: 'call', to: create, gets: { status: 'any' } }],
    [
      'request create-an-order gets 5xx while fault slow-payments is active',
      { on: 'call', to: create, gets: { status: '5xx' }, while: [slow] },
    ],
    ['service orders returns 503', { on: 'call', to: { service: 'orders' }, gets: { status: '503' } }],
    [
      'request create-an-order gets 201 with {"note": "a  while b"} within 1s while fault slow-payments',
      { on: 'call', to: create, gets: { status: '201', body: { note: 'a  while b' }, within: 1000 }, while: [slow] },
    ],
    ['request create-an-order gets `[1]`.', { on: 'call', to: create, gets: { status: 'any', body: [1] } }],
    [
      'service orders logs "Paid {id} while it\'s down"',
      { on: 'log', service: 'orders', text: "Paid {id} while it's down" },
    ],
    ['orders crashes', { on: 'service', service: 'orders', is: 'crashed' }],
    ['service orders restarts', { on: 'service', service: 'orders', is: 'restarted' }],
    ['message in mails.dead is sent', { on: 'message', channel: 'mails.dead', is: 'sent' }],
    ['message mails.dead is dead-lettered', { on: 'message', channel: 'mails.dead', is: 'dead-lettered' }],
    ['file orders/main.py is edited', { on: 'file', path: 'orders/main.py' }],
    ['check test_one passes', { on: 'check', name: 'test_one' }],
    ['checks pass', { on: 'check', name: null }],
    ['all checks pass', { on: 'check', name: null }],
  ])('%s', (line, expected) => expect(conditionOf(line)).toEqual(expected))

  it('tells two faults of one type apart by their parameters, and two requests by their bodies', () => {
    const front = FRONT.replace(
      'faults:\n',
      'faults:\n  - name: Slower\n    spec: {type: latency, latency: 9000}\n',
    ).replace(
      'requests:\n',
      'requests:\n  - {name: Two, method: POST, url: "http://orders:8001/orders", json: {item: cup}}\n',
    )
    const { lesson } = parse(lessonFiles({}, { front, body: exercise('when: fault slower', 'when: request two') }))
    expect(lesson.steps![0]!.when).toMatchObject([
      { fault: { spec: { latency: 9000 } } },
      { to: { body: expect.stringContaining('cup') } },
    ])
  })

  it.each([
    ['fault slow-payment is active', 'there is no fault slow-payment', 'Did you mean `slow-payments`?'],
    ['fault slow-payments explodes', '`explodes` is not a valid condition for a fault', 'is cleared'],
    ['request create-an-order gets 700', '`gets 700` is not a valid condition for a request', 'within 1s'],
    ['request create-an-order gets 200 within 3 apples', 'is not a valid condition for a request', 'within 1s'],
    ['service order crashes', 'there is no service order', '`orders`'],
    ['requst create-an-order', 'is not a condition', 'Did you mean `request`?'],
    ['check test_three passes', 'there is no check test_three', '`test_one` and `test_two`'],
  ])('%s is told with its line', (line, message, help) => {
    expect(only(withBody(exercise('when: checks pass', `when: ${line}`)))).toMatchObject({
      line: BEFORE + 3,
      key: 'when',
      message: expect.stringContaining(message),
      help: expect.stringContaining(help),
    })
  })
  it('in another place it is told, too', () => {
    expect(only(withBody('::: tip\nwhen: checks pass\n:::\n'))).toMatchObject({
      line: BEFORE + 2,
      message: expect.stringContaining('only read at the top of an exercise'),
    })
  })
})
