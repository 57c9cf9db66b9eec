import path from 'node:path'
import { expect, it } from 'vitest'
import { loadLesson } from '../../src/course/lesson/load.ts'
import { overlay } from '../../src/course/lesson/overlay.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { grade } from '../checks/grade/harness.ts'

// The lessons do not ask this of learners, so their own checks cannot prove it.
const NOT_JSON = `
def test_not_json(lab):
    for failure in lab.every_failure("orders", to="payments", ways=["garbage"]):
        with failure:
            shown = lab.get("http://orders:8001/orders/o-1")
            paid = lab.post("http://orders:8001/orders/o-2/payment")
    assert shown.status == 503 or (shown.ok and shown.json()["payment"] == "unknown"), shown.summary
    # Only some lessons take payments.
    assert paid.status in (404, 502), paid.summary
`

it.each([
  '01-timeouts',
  '02-retries',
  '03-circuit-breaker',
  '04-bulkheads',
  '06-first-chaos-experiment',
  '07-metastable-failure',
  '08-retry-budgets',
])('lessons/04-resilience/%s has a solution that survives a 200 without JSON', { timeout: 120_000 }, async (name) => {
  const { lesson } = await loadLesson(path.join(ROOT, 'lessons/04-resilience', name))
  const files = overlay(lesson.start, lesson.solution) as Record<string, string>
  const { results } = await grade(files, { 'checks/test_it.py': NOT_JSON })
  expect(results).toMatchObject([{ outcome: 'passed', message: '' }])
})
