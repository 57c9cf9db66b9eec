import { describe, expect, it, vi } from 'vitest'
import { grade } from './harness.ts'

vi.setConfig({ testTimeout: 180_000 })

const FILES = {
  'compose.yaml': `services:
  shop:
    build: ./shop
    command: uvicorn main:app --host 0.0.0.0 --port 8001
    ports: ["8001:8001"]
`,
  'shop/main.py': `import asyncio
from fastapi import FastAPI, HTTPException

app = FastAPI()
shop = {"left": 10, "name": ""}

@app.post("/{way}", status_code=201)
async def sell(way: str, order: dict):
    left, quantity = shop["left"], order["quantity"]
    if quantity > left - (way == "keeps-one"):
        raise HTTPException(409)
    if way == "awaits":
        await asyncio.sleep(0.01)
    shop["left"] = left - quantity
    return {"id": "o-1", "total": 12 * quantity + (way == "overcharges")}

@app.put("/name/{name}")
async def rename(name: str):
    await asyncio.sleep(0.02 if name == "slow" else 0)
    shop["name"] = name

@app.get("/name")
async def show():
    return {"name": shop["name"]}
`,
}

describe('[G34] draw', () => {
  const CHECKS = `import pytest

def shown(draw):
    return [draw.integer(1, 10**9), draw.word(), draw.name(), draw.id("o-"), draw.shuffled({"a", "b", "c", "d"})]

def test_one(draw):
    pytest.fail(str(shown(draw)))

def test_two(draw):
    pytest.fail(str(shown(draw)))

def test_properties(draw):
    for _ in range(300):
        low = draw.integer(-50, 50)
        high = low + draw.integer(1, 12)
        count = draw.integer(2, high - low + 1)
        found = draw.integers(low, high, count)
        assert (min(found), max(found), len(set(found)), len(found)) == (low, high, count, count)
        assert sorted(draw.shuffled(found)) == sorted(found)
    assert {draw.integer(1, 3) for _ in range(100)} == {1, 2, 3}
    assert {draw.choice({"a": 1, "b": 2}) for _ in range(100)} == {"a", "b"}
    assert len({draw.word() for _ in range(1000)}) == 1000
    read, write = ("GET", "/"), ("PUT", "/", {})
    assert sorted(map(str, draw.sequence([read, read, write]))) == sorted(map(str, [read, read, [write, write]]))

def test_backwards(draw):
    draw.integer(5, 1)

def test_too_many(draw):
    draw.integers(1, 3)
`
  const run = (options: Parameters<typeof grade>[2]) => grade(FILES, { 'checks/test_draw.py': CHECKS }, options)

  it('gives data that depends on the seed and the check, and on nothing else', async () => {
    const all = await run({ seeds: [1, 2] })
    const alone = await run({ seeds: [2], only: 'test_two' })
    expect(all.of('test_one', 1).message).toMatch(/^\[\d+, '[a-z]{6}', '[A-Z][a-z]{5}', 'o-\d{5}', \[/)
    const drawn = [1, 2].flatMap((seed) => ['test_one', 'test_two'].map((name) => all.of(name, seed).message))
    expect(new Set(drawn).size).toBe(4)
    expect(alone.of('test_two', 2).message).toBe(drawn[3])
  })

  it('includes the boundaries, and reports ranges that cannot be drawn as mistakes in the check', async () => {
    const { of } = await run({})
    expect(of('test_properties')).toMatchObject({ outcome: 'passed', message: '' })
    expect(of('test_backwards')).toMatchObject({
      outcome: 'error',
      message: expect.stringContaining('smaller one first'),
    })
    expect(of('test_too_many')).toMatchObject({ outcome: 'error', message: expect.stringContaining('from 2 to 3') })
  })
})

describe('[G35] lab.compare', () => {
  const CHECKS = `import pytest
from unittest.mock import ANY

SHOP = "http://shop:8001"

def sell(shop, request):
    quantity = request.json["quantity"]
    if quantity > shop["left"]:
        return 409, f"{shop['left']} were left"
    shop["left"] -= quantity
    return {200, 201}, {"id": ANY, "total": 12 * quantity}

@pytest.mark.parametrize("way", ["right", "keeps-one", "awaits", "overcharges"])
def test_sells(lab, way):
    order = lambda quantity: ("POST", f"{SHOP}/{way}", {"quantity": quantity})
    assert len(lab.compare(sell, {"left": 10}, [order(2), [order(5), order(5)], order(3), order(1)])) == 5

def rename(shop, request):
    if request.method == "PUT":
        shop["name"] = request.path.removeprefix("/name/")
        return 200
    return 200, shop

def test_later_response_decides(lab):
    both = [("PUT", f"{SHOP}/name/slow"), ("PUT", f"{SHOP}/name/quick")]
    lab.compare(rename, {}, [both, ("GET", f"{SHOP}/name")])

def test_model_raises(lab):
    lab.compare(sell, {}, [("POST", f"{SHOP}/right", {"quantity": 1})])

def test_model_forgets_to_return(lab):
    lab.compare(lambda shop, request: None, {}, [("GET", f"{SHOP}/name")])
`
  const graded = grade(FILES, { 'checks/test_model.py': CHECKS })
  const resultOf = async (name: string) => (await graded).of(name)

  it.each(['test_sells[right]', 'test_later_response_decides'])('passes %s', async (name) => {
    expect(await resultOf(name)).toMatchObject({ outcome: 'passed', message: '' })
  })

  it.each([
    ['keeps-one', 'POST /keeps-one with {"quantity": 3} got 409 {"detail":"Conflict"}, expected 200 or 201'],
    ['awaits', '3 were left, and POST /awaits with {"quantity": 5}, sent twice at once, got 201 and 201, expected'],
    ['overcharges', 'got 201 {"id":"o-1","total":25}, expected 200 or 201 and {"id": "<ANY>", "total": 24} in it'],
  ])('names the first step of a service that %s', async (way, message) => {
    const result = await resultOf(`test_sells[${way}]`)
    expect(result).toMatchObject({ outcome: 'failed', message: expect.stringContaining(message) })
    expect(result.request).toBeDefined()
  })

  it.each([
    ['test_model_raises', "the model raised KeyError('left') for POST /right"],
    ['test_model_forgets_to_return', 'the model returned None for GET /name; return a status'],
  ])('blames the check in %s', async (name, message) => {
    expect(await resultOf(name)).toMatchObject({ outcome: 'error', message: expect.stringContaining(message) })
  })
})
