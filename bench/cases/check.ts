import { createNodeRuntime } from '../../src/runtime/node/index.ts'
import { PAIR, runRequest } from '../../tests/runtime/labs.ts'
import { times, type Bench } from '../kit/bench.ts'
import { now } from '../kit/clock.ts'
import { freshRunId } from '../kit/follow.ts'

const SECONDS = 600

const checkOf = (seconds: number): string => `
def test_ten_minutes(lab):
    """A request a second for ten minutes is answered every time"""
    begun = lab.now
    answers = lab.load('http://orders:8001/orders/1', every=1.0, for_=${seconds})
    assert len(answers) == ${seconds}
    assert all(answer.status == 200 for answer in answers)
    assert lab.now - begun >= ${seconds - 1}
`

/** Both services change for each round. Otherwise their steps would be replayed from the cache, and no hop would run. */
const edited = (round: number): Record<string, string> => ({
  ...PAIR,
  ...Object.fromEntries(['orders/main.py', 'payments/main.py'].map((file) => [file, `${PAIR[file]}\n# ${round}\n`])),
})

export const bench: Bench<{ seconds: number }> = {
  name: 'check',
  measures: `a check of ${SECONDS / 60} virtual minutes at 1 request a second, from check() to its verdict: boot of the lab, pytest, 1,200 hops`,
  against: 'the ten minutes themselves',
  unit: 'ms',
  better: 'less',
  budget: times(120),
  rounds: 5,
  full: { seconds: SECONDS },
  short: { seconds: 2 },
  browser: false,
  async measure({ rounds, seconds }) {
    const runtime = createNodeRuntime()
    await runtime.warm()
    try {
      const ours: number[] = []
      for (let round = 0; round < rounds; round++) {
        const run = runRequest(edited(round), { runId: freshRunId() })
        const begun = now()
        const verdict = await runtime.check(
          { run, checks: { 'checks/test_load.py': checkOf(seconds) }, seeds: [1] },
          { result: () => {}, log: () => {} },
        )
        ours.push(now() - begun)
        const [result] = verdict.results
        if (result?.outcome !== 'passed')
          throw new Error(`the check did not pass: ${verdict.error || result?.explanation}`)
      }
      return { ours, peer: [seconds * 1000] }
    } finally {
      runtime.dispose()
    }
  },
}
