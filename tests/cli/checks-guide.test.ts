import fs from 'node:fs'
import path from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { labEventSchema } from '../../src/contract/events.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { COMPOSE } from './course.ts'
import { faultline, folder } from './faultline.ts'

const GUIDE = fs.readFileSync(path.join(ROOT, 'docs/teaching/CHECKS.md'), 'utf8')
const sectionOf = (title: string): string => GUIDE.split(`### ${title}\n`)[1]!.split(/^##+ /m)[0]!

const service = (imports: string, isSame: string): string => `${imports}
from fastapi import FastAPI, Header

app = FastAPI()

@app.post("/webhook")
async def webhook(x_signature: str = Header("")):
    return ${isSame}
`

async function test(main: string, check: string) {
  const { dir, remove } = folder({
    'compose.yaml': COMPOSE.replaceAll('greeter', 'orders'),
    'orders/main.py': main,
    'checks/test_a.py': check,
  })
  onTestFinished(remove)
  return faultline(dir, 'test', '.', '--seeds', '1')
}

it('names only fields that events have', () => {
  const rows = [...sectionOf('Events').matchAll(/^\| `(.+?)` \|.*\| (.*) \|$/gm)]
  expect(rows.length).toBeGreaterThan(10)
  for (const [, kind, fields] of rows) {
    const { shape } = labEventSchema._zod.def.options.find((one) => one.shape.kind._zod.def.values[0] === kind)!
    expect(Object.keys(shape), kind).toEqual(expect.arrayContaining(fields!.replace('from_', 'from').match(/\w+/g)!))
  }
})

it.each([
  ['import hmac', 'hmac.compare_digest(x_signature, "a")', 0],
  ['from secrets import compare_digest', 'compare_digest(x_signature, "a")', 0],
  ['import hmac', 'x_signature == "a"', 1],
])('[F36] has a check that requires a call: %s; %s', async (imports, isSame, expected) => {
  const { code, stdout } = await test(
    service(imports, isSame),
    /```python\n(.*?)```/s.exec(sectionOf('Require a call'))![1]!,
  )
  expect(code, stdout).toBe(expected)
  if (expected === 1) expect(stdout).toContain('without compare_digest')
})

it('replays a request from its event, and names .text to whoever leaves that out', async () => {
  const replaying = (name: string, body: string): string => `
def test_${name}(lab):
    lab.post("http://orders:8001/webhook", json={"a": 1})
    [event] = lab.events("http.request")
    assert lab.post("http://orders:8001/webhook", body=${body}, headers=dict(event.headers)).ok
    assert lab.events("http.request")[1].body.text == '{"a": 1}'
`
  const { stdout } = await test(
    service('', 'True'),
    replaying('right', 'event.body.text') + replaying('wrong', 'event.body'),
  )
  expect(stdout).toContain('✓ Right')
  expect(stdout).toContain('pass event.body.text')
})
