/** Ten programs, one for each kind of control flow. Their variables have short values that both sides print alike. */
export const PROGRAMS: Record<string, string> = {
  loops: `
def main():
    total = 0
    for n in range(5):
        if n == 1:
            continue
        if n == 3:
            break
        total += n
    while total < 4:
        total += 1
    else:
        total = -total
    return total
main()
`,
  recursion: `
def factorial(n):
    if n < 2:
        return 1
    rest = factorial(n - 1)
    return n * rest
factorial(4)
`,
  exceptions: `
def parse(text):
    return int(text)
def main():
    seen = []
    for text in ("1", "x"):
        try:
            number = parse(text)
        except ValueError:
            number = None
        finally:
            seen.append(number)
    del text
    return seen
main()
`,
  generators: `
def count(limit):
    n = 0
    while n < limit:
        sent = yield n
        n += 1
def main():
    got = []
    for n in count(2):
        got.append(n)
    return got
main()
`,
  closures: `
def main():
    count = 0
    def bump(by=1, *rest, **named):
        nonlocal count
        count += by
        return rest, named
    bump()
    bump(2, 3, why="test")
    return sorted([3, 1], key=lambda n: -n)
main()
`,
  classes: `
from dataclasses import dataclass
@dataclass
class Order:
    item: str
    quantity: int = 1
    def double(self):
        self.quantity *= 2
        return self
def main():
    order = Order("tea")
    same = order.double().double()
    return same.quantity
main()
`,
  contexts: `
from contextlib import contextmanager, suppress
@contextmanager
def opened(log):
    log.append("open")
    try:
        yield len(log)
    finally:
        log.append("close")
def main():
    log = []
    with suppress(KeyError), opened(log) as size:
        missing = {}[size]
    return log
main()
`,
  patterns: `
def route(event):
    match event:
        case {"type": "paid", "amount": amount} if amount > 5:
            return "large", amount
        case [first, *rest]:
            return first, rest
        case _:
            return None
route({"type": "paid", "amount": 7.5})
route([b"a", True])
route("other")
`,
  tasks: `
import asyncio
async def work(name, log):
    for turn in range(2):
        log.append(name)
        await asyncio.sleep(0)
    return name.upper()
async def main():
    log = []
    names = await asyncio.gather(work("a", log), work("b", log))
    return names
asyncio.run(main())
`,
  threads: `
from concurrent.futures import ThreadPoolExecutor
def square(n):
    result = n * n
    return result
def squares(numbers):
    return list(ThreadPoolExecutor(1).map(square, numbers))
def main():
    table = dict(zip("ab", squares((2, 3))))
    return table
main()
`,
}
