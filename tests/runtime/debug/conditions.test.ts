import { afterAll, expect, it, vi } from 'vitest'
import { createNodeRuntime } from '../../../src/runtime/node/index.ts'
import { annotateLines, conditionAt } from '../../../src/views/debugger/index.ts'
import { play, record, runOf } from './recorded.ts'

// Real interpreters are slow on a busy machine.
vi.setConfig({ testTimeout: 300_000 })

const runtime = createNodeRuntime()
afterAll(() => runtime.dispose())

async function debug(code: string) {
  const files = { 'compose.yaml': 'services:\n  app:\n    build: .\n    command: python main.py\n', 'main.py': code }
  const played = await play(runtime, runOf(files), [], 2)
  expect(played.events.flatMap((event) => (event.kind === 'stderr' ? event.text : []))).toEqual([])
  const { recording, timeline } = await record(runtime, played)
  expect(recording.gaps).toEqual([])
  const { steps, calls } = recording
  const stepsOf = (name: string) => [...steps.keys()].filter((step) => calls[steps[step]!.call]!.name.endsWith(name))
  return {
    timeline,
    stepsOf,
    /** Each evaluation of a condition in the functions of this name. */
    conditionsOf: (name: string) =>
      stepsOf(name)
        .filter((step) => steps[step]!.condition)
        .map((step) => conditionAt(timeline, step)!)
        .map(({ outcome, values }) => [outcome, ...values.map((one) => `${one.name} = ${one.value.text}`)].join(' | ')),
    /** The code that has something beside it, at a step. */
    shownAt: (step: number) =>
      annotateLines(timeline, step)
        .sort((a, b) => a.line - b.line)
        .map(({ line, outcome, values }) => [code.split('\n')[line - 1]!.trim(), outcome, ...values].filter(Boolean))
        .filter((parts) => parts.length > 1)
        .map((parts) => parts.join(' | ')),
  }
}

it('[DB12] shows why a circuit breaker stays open, beside the lines that read the values', async () => {
  const { stepsOf, shownAt, timeline } = await debug(`
LIMIT = 3

class Breaker:
    PAUSE = 5

    def __init__(self):
        self.state, self.__failures, self.opened = "open", 3, {"payments": 10}

    def allows(self, name, now):
        if self.state == "closed":
            return True
        elif (
            self.__failures >= LIMIT
            and now - self.opened[name] < self.PAUSE
        ):
            return False
        while now > 19:
            now -= 1
        return True

Breaker().allows("payments", 21)
`)
  const steps = stepsOf('allows')
  expect(shownAt(steps[0]!)).toEqual([
    `if self.state == "closed": | False | self.state = 'open'`,
    'elif ( | False',
    'self.__failures >= LIMIT | self.__failures = 3 | LIMIT = 3',
    "and now - self.opened[name] < self.PAUSE | now = 21 | self.opened[name] = 10 | name = 'payments' | self.PAUSE = 5",
    'while now > 19: | True | now = 21',
    'now -= 1 | now = 20',
    'return True | returns True',
  ])
  expect(shownAt(steps.at(-1)!)).toContain('while now > 19: | False | now = 19')
  expect(steps.map((step) => conditionAt(timeline, step)?.values.length)).toEqual([
    ...[1, 6, 6],
    ...[1, undefined, 1, undefined, 1],
    ...[undefined, undefined],
  ])
})

it('[DB12] says which way a condition went, whatever its form', async () => {
  const { conditionsOf } = await debug(`
import asyncio

def one_line():
    for n in (0, 1, 2, 3, 4):
        if n == 0: continue
        if 1 < n < 3: seen = n
        if n == 1: pass
        if n == 3: break
    while n > 1: n -= 1
    if n: return

def last_in_loop():
    for n in (1, 2):
        if n > 1:
            pass

def assigns(items):
    if (size := len(items)) > 1 and any(n > size for n in items) and [m for m in items if m]:
        return

def raises(order):
    try:
        if order["total"] > 1:
            return
    except KeyError:
        pass

def busy_body():
    for n in (1, 2):
        if n:
            for m in range(300):
                pass

def busy_line():
    for n in (0, 0):
        while n < 300: n += 1

def long_loops():
    import time
    for _ in range(2):
        for n in range(300):
            if n >= 0: pass
        time.sleep(0.1)

async def waits(delay):
    if await asyncio.sleep(delay, delay > 0.1):
        return

async def both():
    await asyncio.gather(waits(0.2), waits(0.1))

one_line(), last_in_loop(), assigns([1, 5]), assigns([1]), raises({}), busy_body(), busy_line()
long_loops(), asyncio.run(both())
`)
  const outcomes = (name: string) => conditionsOf(name).map((text) => text[0])
  expect(outcomes('one_line').join('')).toBe(['T', 'FFTF', 'FTFF', 'FFFT', 'T', 'T'].join(''))
  expect(outcomes('last_in_loop')).toEqual(['F', 'T'])
  expect(conditionsOf('assigns')).toEqual(['True | items = [1, 5] | size = 2', 'False | items = [1] | size = 1'])
  expect(conditionsOf('raises')).toEqual([' | order = {}'])
  expect(outcomes('busy_body')).toEqual(['T', 'T'])
  expect(conditionsOf('busy_line')).toEqual(['True | n = 0', ' | n = 0'])
  expect(new Set(outcomes('long_loops'))).toEqual(new Set(['T']))
  expect(conditionsOf('waits')).toEqual(['True | delay = 0.2', 'False | delay = 0.1'])
})

it('[DB12] reads the values of models, rows, enums and collections', async () => {
  const { conditionsOf } = await debug(`
import collections, dataclasses, datetime, enum, uuid
from fastapi import status
from sqlmodel import Field, SQLModel

class State(enum.Enum):
    OPEN = 1

class Order(SQLModel, table=True):
    id: int = Field(primary_key=True)

@dataclasses.dataclass(slots=True)
class Slotted:
    state: State

def reads(order, slotted, pair, day, key, missing):
    by_key = {key: 1, (1, "a"): 2, State.OPEN: [3, 4]}
    if order.id == status.HTTP_200_OK: pass
    if slotted.state is State.OPEN and pair.left < day.year: pass
    if by_key[key] + by_key[1, "a"] + by_key[State.OPEN][-1]: pass
    if missing is None or missing.total > 1: pass

reads(Order(id=7), Slotted(State.OPEN), collections.namedtuple("Pair", "left")(1), datetime.date(2026, 1, 2), uuid.UUID(int=1), None)
`)
  expect(conditionsOf('reads')).toEqual([
    'False | order.id = 7 | status.HTTP_200_OK = 200',
    'True | slotted.state = State.OPEN | pair.left = 1 | day.year = 2026',
    "True | by_key[key] = 1 | key = UUID('00000000-0000-0000-0000-000000000001') | by_key[1, 'a'] = 2 | by_key[State.OPEN][-1] = 4",
    'True | missing = None',
  ])
})

it('[DB1] [DB12] runs no code of the project to read a condition, and shows the owner of a computed value', async () => {
  const { conditionsOf, stepsOf, shownAt } = await debug(`
import collections

CALLS = []

def loud(name, result=1):
    return lambda *_: CALLS.append(name) or result

class Computed:
    state = property(loud("property"))
    __getattr__ = loud("getattr")
    def __init__(self):
        self.__dict__["state"] = "stale"
class Guarded:
    size = 2
    __getattribute__ = loud("getattribute")
class Lazy:
    size = type("Descriptor", (), {"__get__": loud("get")})()
class Table(dict):
    __getitem__ = loud("getitem")
class Key:
    __hash__, __eq__, __index__ = loud("hash", 1), loud("eq", False), loud("index", 0)
class Meta(type):
    size = property(loud("meta"))
class Sized(metaclass=Meta):
    size = 2

def reads(computed, guarded, lazy, table, key, keyed, counts, items):
    CALLS.clear()
    if not items and (computed.state or computed.other or guarded.size or lazy.size or Sized.size): pass
    if not items and (table["a"] or keyed[1] or counts[key] or counts["a"] or items[key]): pass
    return CALLS.copy()

reads(Computed(), Guarded(), Lazy(), Table(a=2), Key(), {Key(): 2}, collections.defaultdict(loud("default")), [2])
`)
  expect(conditionsOf('reads')).toEqual([
    "False | items = [2] | computed = Computed(state='stale') | guarded = Guarded() | lazy = Lazy()",
    "False | items = [2] | table = {'a': 2} | keyed = {Key(): 2} | counts = {} | key = Key()",
  ])
  expect(shownAt(stepsOf('reads').at(-1)!)).toContain('return CALLS.copy() | returns []')
})
