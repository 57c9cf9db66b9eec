import { expect, it } from 'vitest'
import { findBreakableLine } from '../../../src/page/editor/statement-line.ts'

const LINES = `@app.post("/orders")
async def place_order(
    new: NewOrder,
) -> dict:
    """Stores an order.

    Returns it."""
    # The price
    total = 1

    return total
`.split('\n')

it('[DB6] moves a breakpoint to the next statement that runs', () => {
  expect([1, 2, 5, 8, 9, 10, 11, 12].map((line) => findBreakableLine(LINES, line))).toEqual([9, 9, 9, 9, 9, 11, 11, 12])
})
