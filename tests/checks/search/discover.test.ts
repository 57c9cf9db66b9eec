import { describe, expect, it } from 'vitest'
import { findWhatBreaks, tryAgain } from '../../../src/checks/rules/search.ts'
import type { Injected } from '../../../src/checks/scenario/schedule.ts'
import { getResponseBody, extractSentRequests, getResponseStatus } from '../../../src/checks/scenario/sent-requests.ts'
import { getWriteMarker } from '../../../src/checks/scenario/workload.ts'
import { isHopeless } from '../../../src/contract/reach.ts'
import type { CheckResult } from '../../../src/contract/grade.ts'
import type { Finding, SwarmNews } from '../../../src/contract/swarm.ts'
import type { Reach } from '../../../src/contract/workload.ts'
import { MS } from '../../../src/lib/time.ts'
import { lab, service } from '../../kernel/fake-process.ts'
import { collection, describing, discover, taking, type Handler } from './fake-api.ts'

const TEXT = { type: 'string' }
const FORM = 'application/x-www-form-urlencoded'
const ITEMS = { '/items/{item_id}': { get: {}, delete: {} }, '/items': { get: {}, post: taking({ name: TEXT }) } }
const items = collection('/items', 700)
const REACHED = ['reached 201 POST api/items', 'reached 200 GET api/items', 'reached 200 GET api/items/{item_id}']

describe('[E20] a workload', () => {
  it('creates before it reads, deletes nothing, and reads each write back', async () => {
    const { lines, baseline, broken, sources } = await discover({ api: describing(ITEMS, items) })
    expect(lines).toEqual([...REACHED, 'skipped 0 DELETE api/items/{item_id}'])
    expect([broken, sources]).toEqual([[], ['openapi']])
    const writes = baseline.during.filter(({ request }) => request.method === 'POST')
    expect(baseline.during).toHaveLength(20)
    expect(new Set(writes.map(getWriteMarker)).size).toBe(7)
    expect(baseline.readBacks).toHaveLength(14)
    for (const { write, read } of baseline.readBacks!) expect(getResponseBody(read)).toContain(getWriteMarker(write))
  })

  it('for aimed runs, deletes last, and only what it has created', async () => {
    const api = describing({ ...ITEMS, '/shelves/{shelf_id}': { delete: {} } }, (asked, store) =>
      asked.line === 'DELETE /items/700' ? [200, {}] : items(asked, store),
    )
    const { lines, scenario, baseline } = await discover({ api }, { scenario: { general: true } })
    expect(lines).toEqual([
      ...REACHED,
      'reached 200 DELETE api/items/{item_id}',
      'skipped 0 DELETE api/shelves/{shelf_id}',
    ])
    expect(scenario.workload!.aimed).toMatchObject([{ role: 'delete' }])
    expect(baseline.during.filter(({ request }) => request.method === 'DELETE')).toEqual([])
  })

  it('keeps every request that gets 500, also for an id that it has made up', async () => {
    const broken = ['/a', '/b', '/c', '/d', '/e/{e_id}']
    const paths = { ...ITEMS, ...Object.fromEntries(broken.map((path) => [path, { get: {} }])) }
    const api = describing(paths, (asked, store) => (/ \/[a-e]\b/.test(asked.line) ? [500, {}] : items(asked, store)))
    const { steps, aimed = [] } = (await discover({ api }, { scenario: { general: true } })).scenario.workload!
    expect([...steps, ...aimed].filter(({ status }) => status === 500)).toHaveLength(broken.length)
  })

  const movies = describing(
    { '/movies': { post: taking({ casts_id: { type: 'array', items: { type: 'integer' } } }) } },
    ({ line, body }) => (line === 'POST /movies' ? [body['casts_id'][0] >= 700 ? 201 : 404, {}] : undefined),
  )
  const casts = describing({ '/casts': { post: taking({ name: TEXT }) } }, collection('/casts', 700))

  it('takes ids from one service to another', async () => {
    const { lines } = await discover({ movies, casts })
    expect(lines).toEqual(['reached 201 POST casts/casts', 'reached 201 POST movies/movies'])
  })

  it('sends no write whose id a fault has kept from it, and is the same again', async () => {
    const { swarm, scenario } = await discover({ movies, casts })
    const crash: Injected = { at: 900 * MS, kind: 'crash', id: 'a', process: 'casts', restartAfter: 500 * MS }
    await swarm.attempt(1, [crash], scenario.requests)
    const { events } = swarm.last()!
    const ids = extractSentRequests(events).map(({ id }) => id)
    expect(ids.filter((id) => /^request-[1-5]$/.test(id))).toEqual(['request-1', 'request-2', 'request-3', 'request-5'])
    await swarm.attempt(1, [crash], scenario.requests)
    expect(swarm.last()!.events).toEqual(events)
  })

  it('sends only before the faults what succeeds only once', async () => {
    const api = describing({ ...ITEMS, '/wallet': { post: {} } }, (asked, store) => {
      if (asked.line !== 'POST /wallet') return items(asked, store)
      store['wallets'] = (store['wallets'] ?? 0) + 1
      return [store['wallets'] > 1 ? 409 : 201, {}]
    })
    expect((await discover({ api })).reach).toContainEqual({
      endpoint: 'POST http://api:8000/wallet',
      result: 'once',
      status: 201,
      detail: 'when sent again, it got 409',
    })
  })

  it('does not take a list of the latest write for a list of all', async () => {
    const api = describing({ ...ITEMS, '/latest': { get: {} } }, (asked, store) =>
      asked.line === 'GET /latest' ? [200, store['/items'].at(-1)] : items(asked, store),
    )
    const [create] = (await discover({ api })).scenario.workload!.steps
    expect(create!.readBy.map(({ endpoint }) => endpoint).join()).not.toContain('latest')
  })

  it('finds a description by the code, and leaves out a prefix that only a proxy has', async () => {
    const files = { 'api/main.py': 'BASE_PREFIX = "/shop"\napp = FastAPI(openapi_url=f"{BASE_PREFIX}/spec.json")' }
    const api = describing(ITEMS, items, '/shop/spec.json', { servers: [{ url: 'https://elsewhere.example/proxy' }] })
    expect((await discover({ api }, { files, service: { context: 'api' } })).lines.slice(0, 3)).toEqual(REACHED)
  })

  it('guesses no routes for a worker that shares the code of a described service', async () => {
    const files = { 'api/app.py': '@app.get("/items")\ndef a():\n  pass' }
    const handlers = { api: describing(ITEMS, items), worker: (): [number, string] => [200, 'metrics'] }
    const { lines } = await discover(handlers, { files, service: { context: 'api' } })
    expect(lines).toEqual([...REACHED, 'skipped 0 DELETE api/items/{item_id}'])
  })

  it("does not take a user's name for their username", async () => {
    const paths = { '/users': { post: {} }, '/users/{username}': { get: {} }, '/{username}/posts': { get: {} } }
    const api = describing(paths, ({ line }) =>
      line === 'POST /users' ? [201, { name: 'Ada', username: 'al' }] : /\/al\b/.test(line) ? [200, {}] : undefined,
    )
    expect((await discover({ api })).lines.filter((line) => line.startsWith('reached'))).toHaveLength(3)
  })

  it("learns fields from jsonschema's refusal", async () => {
    const api = describing({ '/tins': { post: taking({}) } }, ({ body }) =>
      body['blend'] ? [201, {}] : [400, { message: "'blend' is a required property" }],
    )
    expect((await discover({ api })).lines).toEqual(['reached 201 POST api/tins'])
  })

  it('falls back on the routes in the code, says so, and learns fields from a refusal', async () => {
    const code =
      '@app.route("/items", methods=["GET", "POST"])\ndef a():\n  pass\n@app.get("/items/<int:item_id>")\ndef b():\n  pass'
    const api: Handler = (asked, store) =>
      asked.line === 'POST /items' && !asked.body['name']
        ? [400, { name: ['This field is required.'] }]
        : items(asked, store)
    const { lines, notes } = await discover({ api }, { files: { 'api/app.py': code }, service: { context: 'api' } })
    expect(lines).toEqual(REACHED)
    expect(notes).toEqual(['api has no OpenAPI description, so its routes are guessed from its code.'])
  })
})

describe('[E22] a workload signs in', () => {
  const guarded = (login: ReturnType<Handler>, [name, value]: [string, string], type?: string): Handler =>
    describing(
      {
        ...ITEMS,
        '/logout': { post: {} },
        '/login': { post: taking({ username: TEXT, password: TEXT }, type) },
        '/register': { post: taking({ nickname: TEXT, email: TEXT, password: TEXT }) },
      },
      (asked, store) => {
        const { line, body, headers } = asked
        if (line === 'POST /register') return [201, (store[body['email']] = body['password']) && {}]
        const isKnown = body['password'] === (body['username'] === 'root' ? 'sesame' : store[body['username']])
        if (line === 'POST /login') return isKnown ? login : [401, {}]
        return headers[name] === value ? items(asked, store) : [401, { detail: 'Not authenticated' }]
      },
    )
  const bearer = guarded([200, { access_token: 'a.b' }], ['authorization', 'Bearer a.b'], FORM)

  it.each([
    ['with a form and a bearer token', bearer],
    [
      'with JSON and another word before the token',
      guarded([200, { user: { token: 'c' } }], ['authorization', 'Token c']),
    ],
    ['with a cookie', guarded([302, {}, 'set-cookie: session=d; Path=/'], ['cookie', 'session=d'])],
  ])('after signing up, %s', async (_, api) => {
    const { lines, notes } = await discover({ api })
    expect(lines.slice(0, 3)).toEqual(REACHED)
    expect(lines).toContain('skipped 0 POST api/logout')
    expect(notes).toEqual(['The search signs in as a new user.'])
  })

  it('if the description requires none of the fields', async () => {
    const schema = { properties: { username: TEXT, email: TEXT, password: TEXT } }
    const post = { requestBody: { content: { 'application/json': { schema } } } }
    const { lines } = await discover({
      api: describing({ ...ITEMS, '/login': { post }, '/register': { post } }, bearer),
    })
    expect(lines.slice(0, 3)).toEqual(REACHED)
  })

  it("as the first user of the service's variables", async () => {
    const environment = { FIRST_SUPERUSER: 'root', FIRST_SUPERUSER_PASSWORD: 'sesame' }
    const { lines, notes } = await discover({ api: bearer }, { service: { environment } })
    expect(lines.slice(0, 3)).toEqual(REACHED)
    expect(notes).toEqual(['The search signs in as the user in FIRST_SUPERUSER.'])
  })

  it("as the API's only user", async () => {
    const environment = { API_USERNAME: 'root', API_PASSWORD: 'sesame' }
    const { notes } = await discover({ api: bearer }, { service: { environment } })
    expect(notes).toEqual(['The search signs in as the user in API_USERNAME.'])
  })

  it('with a given header instead', async () => {
    const { baseline } = await discover({ api: bearer }, { scenario: { headers: [['Authorization', 'Bearer a.b']] } })
    expect(baseline.during.filter((sent) => getResponseStatus(sent) >= 400)).toEqual([])
    expect(baseline.during.filter(({ request }) => request.url.endsWith('/items'))).not.toEqual([])
  })
})

describe('[E23] a set-up request', () => {
  const api = describing({ ...ITEMS, '/createdb': { get: {} } }, (asked, store) => {
    if (asked.line === 'GET /createdb') return [200, (store['/items'] = [])]
    return store['/items'] ? items(asked, store) : [500, {}]
  })
  const setup = (path: string) => [{ method: 'GET', url: `http://api:8000${path}`, headers: [], body: '' }]

  it('comes before all others, and only once', async () => {
    const { lines } = await discover({ api }, { scenario: { setup: setup('/createdb') } })
    expect(lines).toEqual([...REACHED, 'skipped 0 DELETE api/items/{item_id}', 'skipped 0 GET api/createdb'])
  })

  it('is not repeated for a saved check, nor are the values that an earlier search has made up', async () => {
    const scenario = { setup: setup('/createdb') }
    const first = await discover({ api }, { scenario })
    const write = first.baseline.during.find(({ request }) => request.method === 'POST')!.request
    const second = await discover({ api }, { scenario, checks: [...scenario.setup, write] })
    expect(second.scenario).toEqual(first.scenario)
  })

  it('ends the search if it fails', async () => {
    const { problem, broken } = await discover({ api }, { scenario: { setup: setup('/seed') } })
    expect(problem).toBe('GET http://api:8000/seed of the setup got 500')
    expect(broken).toMatchObject([{ rule: 'stopped', message: problem }])
  })
})

it('[E21] a search fails if no request succeeds without faults', async () => {
  const { broken, swarm } = await discover({ api: describing(ITEMS, () => [401, { detail: 'Not authenticated' }]) })
  expect(broken).toMatchObject([
    {
      rule: 'stopped',
      message: expect.stringMatching(/^No request succeeds even without faults.* got 401: .*Not authenticated/),
    },
  ])
  expect((await swarm.run(1)).broken[0]).toEqual(broken[0])
})

it.each([true, false])('[E21] that no request succeeds is a finding until one does (rules: %s)', async (general) => {
  const open = async (handler: Handler) => {
    const api = describing({ '/a': { get: {} }, '/b': { get: {} } }, handler)
    const { swarm, scenario } = await discover({ api }, { scenario: { general, unhandled: false } })
    const news: SwarmNews[] = []
    const project = { files: {}, lab: lab(service('api')) }
    return { news, swarm, scenario, project, realNow: () => 0, tell: (one: SwarmNews) => void news.push(one) }
  }
  const broken = await open(() => [500, {}])
  await findWhatBreaks({ firstSeed: 1, runs: 1, ms: 1000, known: [] }, broken)
  const findings = broken.news.flatMap((one) => (one.kind === 'found' ? [one.finding] : []))
  expect(findings).toMatchObject([{ title: expect.stringMatching(/^No request succeeds.* got 500/), drawn: [] }])
  await tryAgain(findings[0]!, broken)
  expect(broken.news.at(-1)!.kind).toBe('failed-again')
  const fixed = await open(({ line }) => [line === 'GET /b' ? 200 : 404, {}])
  await tryAgain(findings[0]!, fixed)
  expect(fixed.news.at(-1)!.kind).toBe('passed')
})

it.each<[Reach['result'][], boolean]>([
  [['failed', 'skipped'], true],
  [['failed', 'once'], true],
  [['failed', 'reached'], false],
  [['once', 'skipped'], false],
  [[], false],
])('[E21] with endpoints that are %j, every run fails: %s', (results, expected) => {
  expect(isHopeless(results.map((result) => ({ endpoint: '', result, status: 0, detail: '' })))).toBe(expected)
})

it.each([
  ['/login?next=/items', 'failed'],
  ['/items/', 'failed'],
  ['/thanks', 'reached'],
])('[E21] a redirect from /items to %s counts as %s', async (to, result) => {
  const { lines } = await discover({ api: describing({ '/items': { get: {} } }, () => [307, {}, `location: ${to}`]) })
  expect(lines).toEqual([`${result} 307 GET api/items`])
})

it.each(['failed', 'passed'])('[E48] a search offers a check only if it fails on the bug: %s', async (outcome) => {
  const api = describing({ '/a': { get: {} }, '/b': { get: {} } }, ({ line }) => [line === 'GET /a' ? 500 : 200, {}])
  const { swarm, scenario } = await discover({ api }, { scenario: { general: true, unhandled: false } })
  const found: Finding[] = []
  const results = [{ id: 'a.py::test_exception_get_api_8000_a', outcome } as CheckResult]
  await findWhatBreaks(
    { firstSeed: 1, runs: 1, ms: 1000, known: [] },
    {
      swarm,
      scenario,
      project: { files: {}, lab: lab(service('api')) },
      realNow: () => 0,
      tell: (news) => void (news.kind === 'found' && found.push(news.finding)),
      runCheck: async () => ({ results, points: 0, pointsMax: 0, error: '' }),
    },
  )
  expect(found.map(({ check, noCheck }) => [check?.name, noCheck])).toEqual([
    outcome === 'failed'
      ? ['exception_get_api_8000_a', undefined]
      : [undefined, expect.stringContaining('passes on the code that has the bug')],
  ])
})
