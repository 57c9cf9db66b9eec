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
  'def reflects(a, b):\n\tboth = a + b\n\tif both > 3:\n\t\treturn sorted(locals())\n\treturn sorted(locals())\n',
]

const COMPARE = String.raw`import inspect, json, re
from disguise import disguise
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
    single = list(Rewrites(program, set()).all())
    kinds |= {one.kind for one in single}
    texts = [program.edited(one.edits) for one in single]
    texts += [disguise(source, line, str(line), set())[0] for line in range(1, source.count("\n"))]
    wrong += [text for text in texts if behaviour(text) != expected]
print(json.dumps({"kinds": sorted(kinds), "wrong": wrong}))
`

it('[DF2] no rewrite changes what a program does, alone or after others', { timeout: 300_000 }, async () => {
  const program = { ...(await readDefender()), 'compare.py': COMPARE }
  expect(await askProgram(runtime, program, 'compare.py', { programs: PROGRAMS })).toEqual({
    kinds: ['annotate', 'branches', 'constant', 'else', 'keywords', 'mirror', 'order', 'rename', 'variable'],
    wrong: [],
  })
})
