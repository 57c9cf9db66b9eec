import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { findSimilarInThread } from '../../src/grading/compare-submissions.ts'
import { pythonTokens } from '../../src/grading/python-tokens.ts'
import { selectTextFiles } from '../../src/contract/files.ts'
import { loadLesson } from '../../src/course/lesson/load.ts'
import { diceOf } from '../../tools/grading/dice.ts'
import { vary } from '../../tools/grading/vary.ts'
import { ROOT } from '../../src/node/system/paths.ts'

/** A learner's own idea: stock that is reserved and released. */
const OWN = `
RESERVED: dict[str, int] = {}


@app.post("/reservations/{item}")
async def reserve(item: str, quantity: int = 1):
    free = sum(order["quantity"] for order in ORDERS if order["item"] == item) - RESERVED.get(item, 0)
    if free < quantity:
        waiting = [name for name, count in RESERVED.items() if count > free and name != item]
        return {"reserved": 0, "waiting": sorted(waiting)[:3]}
    RESERVED[item] = RESERVED.get(item, 0) + quantity
    return {"reserved": quantity, "left": free - quantity}


@app.delete("/reservations/{item}")
async def release(item: str):
    count = RESERVED.pop(item, 0)
    for order in reversed(ORDERS):
        if order["item"] == item and count > 0:
            taken = min(count, order["quantity"])
            order["quantity"] -= taken
            count -= taken
    return {"released": item, "open": count}
`
/** Another idea of the same size. */
const OTHER = `
class Ledger:
    def __init__(self, path):
        self.path, self.lines = path, []

    def write(self, *entries):
        with open(self.path, "a") as file:
            while entries:
                first, *entries = entries
                file.write(f"{first!r}\\n")
                self.lines.append(len(self.lines) + 1)

    def total(self):
        try:
            return float(self.lines[-1]) ** 0.5
        except IndexError as error:
            raise LookupError("empty") from error


ledger = Ledger("/tmp/ledger")
lookup = {key: value for key, value in zip("abc", range(3)) if value % 2 or not key.isdigit()}
print(ledger.total if lookup else None, sep="", end="!")
`

const { lesson } = await loadLesson(path.join(ROOT, 'lessons/01-rest-apis/01-first-endpoint'))
const [starter, solution] = [
  selectTextFiles(lesson.start)['orders/main.py']!,
  selectTextFiles(lesson.solution)['orders/main.py']!,
]
const compareAll = (handedIn: Record<string, string>) =>
  findSimilarInThread([
    {
      lesson: lesson.id,
      given: [starter, solution],
      handedIn: Object.entries(handedIn).map(([learner, program]) => ({ learner, program })),
    },
  ])

describe('[G12] similar submissions', () => {
  it('are found under other names, in another order and with other comments', async () => {
    const parts = OWN.split('\n\n\n')
    const copied = vary(
      `${starter}\n${[parts[0], parts[2], parts[1]].join('\n\n\n').replaceAll('RESERVED', 'KEPT').replaceAll('count', 'number')}`,
      diceOf(1, 'copy'),
    )
    const found = await compareAll({ anna: solution + OWN, ben: copied, cem: solution + OTHER, dora: solution })
    expect(found).toEqual([{ lesson: lesson.id, learners: ['anna', 'ben'], share: expect.any(Number) as number }])
  })

  it('are not those that have the starter, the right solution or a common mistake', async () => {
    const same = (program: string, name: string, count: number) =>
      Object.fromEntries(Array.from({ length: count }, (_, i) => [`${name} ${i}`, vary(program, diceOf(i, name))]))
    expect(
      await compareAll({
        ...same(starter, 'starter', 3),
        ...same(solution, 'right', 5),
        ...same(solution + OWN, 'common', 8),
      }),
    ).toEqual([])
  })

  it('come from any text, in its pieces', () => {
    for (const text of [
      'x = """never\nends "" \\',
      "f'{a!r:>{b}}' \\\r\n + 'it\\'s'",
      '# \u00E4\r\r\n\t\u0000 1_0.e5 <<= \uD800',
      '"'.repeat(50_000),
      `"${'\\'.repeat(99_999)}`,
      starter,
    ]) {
      expect(
        pythonTokens(text)
          .map((token) => token.text)
          .join(''),
      ).toBe(text)
    }
  })
})
