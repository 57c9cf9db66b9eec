import { course, lesson } from '../../cli/course.ts'

/** A small lesson in two steps, and a learner's solution of it that shares few names with the model. */
const HEAD = `from fastapi import FastAPI, HTTPException

app = FastAPI()
`

const START = `${HEAD}

@app.get("/price")
async def price(quantity: int):
    return {}


@app.post("/reserve")
async def reserve(quantity: int):
    return {}
`

const MODEL = `${HEAD}
BULK = 10
STOCK = {"left": 5}


def total_of(quantity):
    each = 8 if quantity >= BULK else 9
    return each * quantity


@app.get("/price")
async def price(quantity: int):
    if quantity < 1:
        raise HTTPException(422, "order at least one")
    return {"total": total_of(quantity)}


@app.post("/reserve")
async def reserve(quantity: int):
    if quantity > STOCK["left"]:
        raise HTTPException(409, "a secret of the model")
    STOCK["left"] -= quantity
    return {"left": STOCK["left"]}
`

export const OWN = `${HEAD}
DISCOUNT_FROM = 10
shelf = {"left": 5}


def cost(count):
    if count >= DISCOUNT_FROM:
        return 8 * count
    return 9 * count


def refuse_if_short(count):
    if shelf["left"] < count:
        raise HTTPException(409, "sold out")


@app.get("/price")
async def quote(quantity: int):
    if quantity <= 0:
        raise HTTPException(422, "too few")
    return {"total": cost(quantity)}


@app.post("/reserve")
async def take(quantity: int):
    refuse_if_short(quantity)
    shelf["left"] = shelf["left"] - quantity
    return {"left": shelf["left"]}
`

const CHECKS = `import pytest

URL = "http://greeter:8001"

@pytest.mark.hint("Ten or more cost 8 each.")
def test_bulk(lab):
    """Large orders are cheaper"""
    assert lab.get(f"{URL}/price?quantity=10").json() == {"total": 80}

def test_small(lab):
    """Small orders cost 9 each"""
    assert lab.get(f"{URL}/price?quantity=9").json() == {"total": 81}
    assert lab.get(f"{URL}/price?quantity=0").status == 422

def test_all(lab):
    """The whole stock can be reserved"""
    assert lab.post(f"{URL}/reserve?quantity=5").json() == {"left": 0}

def test_too_many(lab):
    """A refusal changes nothing"""
    assert lab.post(f"{URL}/reserve?quantity=6").status == 409
    assert lab.post(f"{URL}/reserve?quantity=1").json() == {"left": 4}
`

const STEPS = `
::: exercise Quote
when: check test_bulk passes
when: check test_small passes

Quote a price.
:::

::: exercise Reserve
when: check test_all passes
when: check test_too_many passes

Reserve stock.
:::
`

export const FILE = 'greeter/main.py'
export const LESSON = 'lessons/01-part/01-hello'

const { 'mutants/created/mutant.yaml': _yaml, 'mutants/created/greeter/main.py': _mutant, ...HELLO } = lesson()
export const COMPOSE = HELLO['start/compose.yaml']!

export const SHOP = course({
  ...HELLO,
  'lesson.md': HELLO['lesson.md']!.replace('points: 3', 'points: 4') + STEPS,
  [`start/${FILE}`]: START,
  [`solution/${FILE}`]: MODEL,
  'checks/test_hello.py': CHECKS,
})

/** Returns the learner's solution with each text replaced by the one after it. */
export function withMistakes(...pairs: [right: string, wrong: string][]): string {
  return pairs.reduce((text, [right, wrong]) => {
    if (!text.includes(right)) throw new Error(`the solution has no ${right}`)
    return text.replace(right, wrong)
  }, OWN)
}

export const lineOf = (text: string, words: string): number =>
  text.split('\n').findIndex((line) => line.includes(words)) + 1

export const BOUND: [string, string] = ['count >= DISCOUNT_FROM', 'count > DISCOUNT_FROM']
export const SHORT: [string, string] = ['shelf["left"] < count', 'shelf["left"] <= count']
