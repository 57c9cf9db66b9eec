import { describe, expect, it } from 'vitest'
import { billText, FunctionCostTracker } from '../../src/cli/output/function-costs.ts'
import { functionsRun } from '../page/panels/harness/functions-lab.ts'
import { lab as pair } from '../page/panels/harness/lesson.ts'

describe('[Q7] the summary of a run', () => {
  it('ends with the bill if its lab has functions, and only then', async () => {
    const { lab, events } = await functionsRun(0)
    const spending = new FunctionCostTracker(lab)
    // In pieces, as a run sends them.
    for (let i = 0; i < events.length; i += 100) spending.take(events.slice(i, i + 100))
    expect(billText(spending.bill(events.at(-1)!.t)!)).toMatch(
      /^At this rate, a month costs \$[\d.]+ \(compute \$[\d.]+, cold starts \$[\d.]+, requests \$[\d.]+, less \$6\.87 of free tier\)\nThe same load on always-on containers: \$[\d.]+$/,
    )
    expect(new FunctionCostTracker(pair).bill(1e9)).toBeNull()
  })
})
