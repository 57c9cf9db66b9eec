import { afterAll, expect, it } from 'vitest'
import { askProgram } from '../../../src/checks/locate/python-program.ts'
import { readDefender } from '../../../src/node/python-sources.ts'
import { createProcessRuntime } from '../../../src/node/sandbox/index.ts'

const runtime = createProcessRuntime()
afterAll(() => runtime.dispose())

/** Each function has something that a careless rewrite would break. All take two numbers. */
const PROGRAMS = [
  String.raw`from fastapi import HTTPException
from pydantic import BaseModel, Field

LIMIT = 3


class Item(BaseModel):
    count: int = Field(ge=1, le=2)


def helper(first, second=5):
    return first * 10 + second


def refuses(a, b):
    if a > LIMIT:
        raise HTTPException(409, "too many of them")
    elif a == b:
        return helper((a), b)
    if a not in (1, 2):
        total = helper(a, b)
    else:
        total = Item(count=a + b).count
    return {"total": total, "sign": a if a < b else b}
`,
  String.raw`def ordered(a, b):
    seen = []

    def note(value):
        seen.append(value)
        return value

    if note(a) < note(b): return seen
    while note(a) > 2:
        a -= 1
    if (
        a > 1
        and b > 1
    ):
        return seen
    text = """one
    two"""
    return seen, text


def incomparable(a, b):
    value = float("nan") if a == 1 else a
    if value < b:
        return "less"
    else:
        return "not less"
`,
  String.raw`total = 7


def prints_names(a, b):
    size = a + b
    step = [size for size in range(a)]
    result = 2
    return f"{size=} {step} {a < b=}", result, total


def matches(a, b):
    status = 404 if a else 200
    match status:
        case 404:
            found = b
        case _:
            found = a
    for each in sorted({a, b}):
        if each > 2:
            continue
        found += each
    else:
        found *= 2
    return found
`,
  String.raw`from contextlib import nullcontext, suppress

import httpx


def respond(request):
    if request.headers["Idempotency-Key"] == "0":
        raise httpx.ReadTimeout("slow")
    return httpx.Response(402 if request.headers["Idempotency-Key"] == "1" else 201, json=request.extensions["timeout"])


def calls(a, b):
    client = httpx.Client(transport=httpx.MockTransport(respond), timeout=4)
    while True:
        key = str(a)
        try:
            # The key is the same for each attempt.
            response = client.post("http://pay/charges", json={"b": b}, headers={"Idempotency-Key": key})
        except httpx.HTTPError:
            a += b + 1
            continue
        with suppress(KeyError), nullcontext(response.json()) as body:
            return response.status_code == 402, body, response.request.content


def texts(a, b):
    text = '''
    # not a comment'''
    return text
`,
  'def reflects(a, b):\n\tboth = a + b\n\tif both > 3:\n\t\treturn sorted(locals())\n\treturn sorted(locals())\n',
]

const COMPARE = String.raw`import inspect, json, re
from disguise import disguise
from editing import Code
from lookalikes import lookalikes
from program import Program
from rewrites import Rewrites


def behaviour(source):
    space = {}
    exec(source, space)

    def outcome(function, *arguments):
        try:
            return repr(function(*arguments))
        except Exception as error:
            return str(error)

    functions = {name: one for name, one in space.items() if inspect.isfunction(one) and one.__globals__ is space and name[0] != "_"}
    return {name: [outcome(one, a, b) for a in range(5) for b in range(5)] for name, one in functions.items()}


kinds, wrong = set(), []
for source in json.load(open("task.json"))["programs"]:
    expected, program = behaviour(source), Program(source)
    single = [*Rewrites(Code(program)).within(program.tree), *lookalikes(Code(program), program.tree)]
    kinds |= {one.kind for one in single}
    texts = [program.edited(one.edits) for one in single]
    texts += [disguise(source, line, str(line), set())[0] for line in range(1, source.count("\n"))]
    wrong += [text for text in texts if behaviour(text) != expected]
print(json.dumps({"kinds": sorted(kinds), "wrong": wrong}))
`

it('[DF2] no rewrite changes what a program does, alone or after others', { timeout: 300_000 }, async () => {
  const program = { ...(await readDefender()), 'compare.py': COMPARE }
  expect(await askProgram(runtime, program, 'compare.py', { programs: PROGRAMS })).toEqual({
    kinds:
      'annotate branches comment constant default else except keywords loop mirror nesting order rename variable'.split(
        ' ',
      ),
    wrong: [],
  })
})

const SIGNATURES = String.raw`import inspect, json, pkgutil
from lookalikes import DEFAULTS, SUBCLASSES

# These take their settings through **kwargs.
RECEIVERS = {"sqlalchemy.Session": "sqlmodel.Session", "sqlalchemy.create_engine": "sqlalchemy.pool.Pool"}
wrong = []
for name, defaults in DEFAULTS.items():
    parameters = inspect.signature(pkgutil.resolve_name(RECEIVERS.get(name, name))).parameters
    for keyword, text in defaults.items():
        value = parameters[keyword.removeprefix("pool_")].default
        if eval(text) != getattr(value, "read", value):
            wrong.append(f"{name} {keyword}")
for name, subclass in SUBCLASSES.items():
    module = name.rpartition(".")[0] or "builtins"
    if not issubclass(*(pkgutil.resolve_name(f"{module}.{one.rpartition('.')[2]}") for one in (subclass, name))):
        wrong.append(name)
print(json.dumps(wrong))
`

it(
  '[DF2] a rewrite spells out only real defaults, and catches only real subclasses',
  { timeout: 300_000 },
  async () => {
    const program = { ...(await readDefender()), 'signatures.py': SIGNATURES }
    expect(await askProgram(runtime, program, 'signatures.py', {})).toEqual([])
  },
)
