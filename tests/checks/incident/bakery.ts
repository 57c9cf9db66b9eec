import { course } from '../../cli/course.ts'

/** An author's lesson with promises and generated traffic, and nothing that was written for incidents. */
export const FILE = 'bakery/main.py'
export const LESSON = 'lessons/01-part/01-hello'

const START = `from fastapi import FastAPI

app = FastAPI()


@app.post("/orders", status_code=201)
async def place(order: dict):
    return {"id": "o-0"}
`

export const OWN = `import asyncio
from uuid import uuid4

import httpx2
from fastapi import FastAPI, HTTPException

PRICES = {"bun": 2, "loaf": 5}

app = FastAPI()
bank = httpx2.AsyncClient(base_url="http://bank:9001", timeout=1)
orders = {}


def price_of(item):
    if item not in PRICES:
        raise HTTPException(422, "we do not bake that")
    price = PRICES[item]
    return price


def describe(name):
    order = orders[name]
    return {"id": name, "status": order["status"]}


async def charge(name, amount):
    for _ in range(3):
        try:
            response = await bank.post(
                "/charges",
                json={"order": name, "amount": amount},
                headers={"Idempotency-Key": name},
            )
            response.raise_for_status()
            return "paid"
        except httpx2.HTTPError:
            await asyncio.sleep(0.1)
    return "unpaid"


@app.post("/orders", status_code=201)
async def place(order: dict):
    amount = price_of(order["item"])
    name = uuid4().hex
    orders[name] = {"status": await charge(name, amount)}
    return describe(name)


@app.get("/orders")
async def show_all():
    found = [describe(name) for name in orders]
    return {"orders": found}


@app.get("/prices")
async def show_prices():
    names = sorted(PRICES)
    return {name: PRICES[name] for name in names}
`

const BANK = `from uuid import uuid4

from fastapi import FastAPI, Request

app = FastAPI()
charges = {}


@app.post("/charges", status_code=201)
async def charge(new: dict, request: Request):
    return charges.setdefault(request.headers.get("idempotency-key") or uuid4().hex, new)


@app.get("/charges")
async def show():
    return {"charges": list(charges.values())}
`

export const COMPOSE = `services:
  bakery:
    build: ./bakery
    command: uvicorn main:app --host 0.0.0.0 --port 8001
  bank:
    build: ./bank
    command: uvicorn main:app --host 0.0.0.0 --port 9001
`

const CHECKS = `import pytest

URL = "http://bakery:8001"


@pytest.mark.promise
def responds(history):
    """Every customer gets a response within 5 s"""
    for one in history.requests(to="bakery"):
        assert one.ok, f"{one} got {one.summary}, expected the call to the bank to have a timeout"
    history.assert_within(5, to="bakery")


@pytest.mark.promise(within=1)
def charges_once(history, lab):
    """A paid order has one charge, and no order has two"""
    orders = lab.get(f"{URL}/orders").json()["orders"]
    charged = [charge["order"] for charge in lab.get("http://bank:9001/charges").json()["charges"]]
    paid = [order["id"] for order in orders if order["status"] == "paid"]
    lab.assert_exactly_once(paid, charged, maybe=[order["id"] for order in orders], what="charge")


def test_promises(traffic):
    traffic.route("POST", f"{URL}/orders", {"item": "bun"})
    traffic.route("GET", f"{URL}/prices")
    traffic.run()
`

const TEXT = `---
title: Bakery
summary: Take payment.
objectives: [Call another service]
minutes: 5
open: [${FILE}]
seeds: [1]
points: 1
sources:
  - title: RFC 9110, HTTP Semantics
    url: https://www.rfc-editor.org/rfc/rfc9110
---

Take payment.
`

export const BAKERY = course({
  'lesson.md': TEXT,
  'start/compose.yaml': COMPOSE,
  'start/bank/main.py': BANK,
  [`start/${FILE}`]: START,
  [`solution/${FILE}`]: OWN,
  'checks/test_bakery.py': CHECKS,
})

/** Fails if the key is lost. */
export const TEST_OF_KEY = `def test_charges_once(lab):
    with lab.fault("timeout", timeout=0, direction="downstream", from_="bakery", to="bank"):
        lab.post("http://bakery:8001/orders", {"item": "bun"})
    assert len(lab.get("http://bank:9001/charges").json()["charges"]) == 1
`
