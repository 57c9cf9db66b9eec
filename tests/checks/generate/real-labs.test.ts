import { describe, expect, it, vi } from 'vitest'
import { exampleDraft } from '../../../src/authoring/editing/new-drafts.ts'
import type { LessonHost } from '../../../src/authoring/lesson-host.ts'
import { fitLessonCheck } from '../../../src/authoring/recording/try-on-lesson.ts'
import { extractActs } from '../../../src/checks/generate/acts.ts'
import { generateProjectCheck, splitAtEdits, type Stretch } from '../../../src/checks/generate/project-check.ts'
import { tryBugCheck } from '../../../src/checks/generate/try-check.ts'
import type { Files } from '../../../src/contract/files.ts'
import { readLab } from '../../../src/lab/read-lab.ts'
import { read } from '../../authoring/drafts.ts'
import { openLabs, project } from './labs.ts'

vi.setConfig({ testTimeout: 300_000 })

const { find, record, resultOf, runOn, runtime } = openLabs()

const ITEMS = `import datetime, random, uuid

items = {}

@app.post("/items", status_code=201)
async def add(item: dict):
    id = len(items) + 1
    items[str(id)] = {"id": id, "name": item["name"], "made": datetime.datetime.now().isoformat()}
    return items[str(id)]

@app.get("/items/{id}")
async def get(id: str):
    return items[id]

@app.get("/items")
async def everything():
    return list(items.values())
`
const COUNT = '\n@app.get("/count")\nasync def count():\n    return len(items)\n'
const POST = 'created = lab.post("http://api:8000/items", json={"name": "tea"})'
const GET_CREATED = 'lab.get(f"http://api:8000/items/{created.json()[\'id\']}")'
const GET_COUNT = 'lab.get("http://api:8000/count")'

const api = (code: string): Files => project({ api: code })
const did = async (files: Files, ...lines: string[]) => splitAtEdits(files, await record(files, ...lines))
const newCheck = (files: Files, stretches: Stretch[]) =>
  generateProjectCheck({ files, lab: readLab(files).lab!, stretches, runOn: (version) => runOn(version, [1, 2]) })

describe('[PG18] [E47] [E48] a new check', () => {
  it('expects what a request got after an edit, and fails on the code from before it', async () => {
    const [before, after] = [api(ITEMS), api(ITEMS + COUNT)]
    const { text, report } = await newCheck(after, [
      ...(await did(before, GET_COUNT)),
      ...(await did(after, GET_COUNT)),
    ])
    expect(report).toBe(
      'Added a check of your last request. Your code passes it. Your code from before the edit fails it.',
    )
    expect(await resultOf(text!, before)).toBe('GET /count got 404 {"detail":"Not Found"}, expected 200')
    expect(await resultOf(text!, api(ITEMS + COUNT.replace('(items)', '(items) + 1')))).toBe(
      'GET http://api:8000/count returned the wrong body: the body is 1, expected 0',
    )
  })

  it('repeats equal requests, follows the second id, and notices wrong bodies', async () => {
    const files = api(ITEMS)
    const { text } = await newCheck(
      files,
      await did(files, POST, POST, GET_CREATED, 'lab.get("http://api:8000/items")'),
    )
    const edited = (from: string, to: string) => resultOf(text!, api(ITEMS.replace(from, to)))
    expect(await resultOf(text!, files)).toBe('passed')
    expect(await edited('len(items) + 1', 'str(uuid.uuid4())')).toBe('passed')
    expect(await edited('items[id]', 'items["1"]')).toMatch(/items\/2 returned the wrong body: "id" is 1, expected 2$/)
    expect(await edited('item["name"]', '"cup"')).toMatch(/"name" is "cup", expected "tea"$/)
    expect(await edited('items.values())', 'items.values())[1:]')).toMatch(/length of the body is 1, expected 2$/)
  })

  it('finds out which other values are random, and still compares the rest', async () => {
    const code = ITEMS.replace('"name":', '"luck": random.random(), "name":')
    const { text, report } = await newCheck(api(code), await did(api(code), POST))
    expect(report).toContain('does not compare what differs from run to run: “luck”')
    expect(text).toContain('{"id": ..., "luck": ..., "name": "tea", "made": ...}')
  })

  it('is not offered if the code fails it', async () => {
    expect(await newCheck(api(ITEMS + COUNT), await did(api(ITEMS), GET_COUNT))).toEqual({
      text: null,
      report: expect.stringMatching(/^No check was added. .* GET \/count got 200 0, expected 404. Restart the lab/),
    })
  })

  it('demands a fix for status 500', async () => {
    const buggy = api(ITEMS)
    const { text, report } = await newCheck(buggy, await did(buggy, POST, 'lab.get("http://api:8000/items/9")'))
    expect(report).toBe('Added a check that fails until you fix this bug: GET /items/9 got status 500.')
    expect(await resultOf(text!, api(ITEMS.replace('items[id]', 'items.get(id)')))).toBe('passed')
  })
})

it('[AU9] a recorded check has to pass on the solution and fail on the starter', async () => {
  const loaded = await read(exampleDraft('Hello'))
  const lesson = {
    ...loaded.lesson,
    start: api(ITEMS),
    solution: api(ITEMS + COUNT),
    checks: {},
    steps: [],
    seeds: [1],
  }
  const host = {
    world: null,
    pathOf: (file) => file,
    withPackages: async (_files, lab) => lab,
    inSandbox: (task) => task(runtime),
  } as LessonHost
  const problemOf = async (files: Files, line: string) => {
    const recording = { name: 'it', title: 'It', acts: extractActs(await record(files, line)), earlier: [] }
    return (await fitLessonCheck(host, { ...loaded, lesson, mutants: [] }, recording)).problem
  }
  expect(await problemOf(lesson.solution, GET_COUNT)).toBeNull()
  expect(await problemOf(lesson.start, GET_COUNT)).toMatch(/^The solution fails this check: GET \/count got 200/)
  expect(await problemOf(lesson.solution, 'lab.get("http://api:8000/items")')).toMatch(/^The starter passes/)
})

const shop = ({ key = '{}', known = 'None', attempts = 2 }, more = ''): Files =>
  project({
    api: `import time, uuid
import requests

@app.post("/orders", status_code=201)
def order(body: dict):
    once = str(uuid.uuid4())
    for _ in range(${attempts}):
        try:
            return requests.post("http://payments:8000/charges", json=body, headers=${key}, timeout=2).json()
        except requests.RequestException:
            time.sleep(0.5)
    raise HTTPException(503)
`,
    payments: `charges = []

@app.post("/charges", status_code=201)
async def charge(body: dict, idempotency_key: str | None = Header(None)):
    known = ${known}
    if known is None:
        charges.append({"id": len(charges) + 1, "order": body["order"], "key": idempotency_key})
    return known or charges[-1]
${more}`,
  })
const [SAME_KEY, NEW_KEY] = ['{"Idempotency-Key": once}', '{"Idempotency-Key": str(uuid.uuid4())}']
const BY_KEY = 'next((one for one in charges if one["key"] == idempotency_key), None)'
const BY_ORDER = 'next((one for one in charges if one["order"] == body["order"]), None)'
const ORDER = 'POST http://api:8000/orders {"order": "o-17"}'

describe('[E37] [E41] [E48] the check of a charge that takes effect twice', () => {
  it('asks the callee what each attempt creates', async () => {
    const check = (await find(shop({}), 'twice', ORDER)).check!
    const twice = 'api sent POST /charges 2 times, and payments creates 2 records for these attempts, expected 1'
    expect(await tryBugCheck(check, runOn(shop({})), runOn(shop({ known: BY_ORDER })))).toBeNull()
    expect(await resultOf(check.text, shop({ key: SAME_KEY }))).toBe(twice)
    expect(await resultOf(check.text, shop({ key: NEW_KEY, known: BY_KEY }))).toBe(twice)
    expect(await resultOf(check.text, shop({ key: SAME_KEY, known: BY_KEY }))).toBe('passed')
    expect(await resultOf(check.text, shop({ attempts: 1 }))).toBe('passed')
  })

  it('counts what the callee holds, if a request shows that', async () => {
    const list = '\n@app.get("/charges")\nasync def listing():\n    return charges\n'
    const check = (await find(shop({}, list), 'twice', ORDER, 'GET http://payments:8000/charges')).check!
    const fixed = shop({ key: '{"Idempotency-Key": body["order"]}', known: BY_KEY }, list)
    expect(await tryBugCheck(check, runOn(shop({}, list)), runOn(fixed))).toBeNull()
    expect(await resultOf(check.text, shop({ key: SAME_KEY }, list))).toMatch(
      /^GET \/charges shows 2 records with 'o-17', expected 1/,
    )
  })
})
