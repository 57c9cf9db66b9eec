import type { LabEvent } from '../../contract/events.ts'
import { nameOfCheck } from '../../contract/check-names.ts'
import { runWith, type Subject } from './subject.ts'

const CONFTEST = 'checks/conftest.py'

/** Makes every check fail, because only a failed check's log is kept. It also ends those that a proof cannot follow. */
const RECORDER = `

import pytest


@pytest.hookimpl(wrapper=True, specname="pytest_runtest_call")
def pytest_runtest_call_for_a_defence(item):
    lab = item.funcargs.get("lab")
    if lab is None or "_generated" in item.funcargs:
        pytest.skip()
    ask, began, calls = lab._ask, lab.now, iter(range(200))

    def end(*_arguments, **_options):
        pytest.fail("recorded", pytrace=False)

    def limited(op, **fields):
        if next(calls, None) is None or lab.now > began + 60 or op in ("kubectl", "deploy", "publish", "replay"):
            end()
        if op == "send":
            fields |= {"seconds": min(fields["seconds"], 20), "times": fields["times"] and min(fields["times"], 30)}
        return ask(op, **fields)

    lab._ask, lab._promises = limited, []
    lab.every_order = lab.random_faults = lab.experiment = lab.run_tests = lab.crash_points = lab.failure_points = end
    try:
        yield
    finally:
        end()
`

/** Runs these checks on the learner's project, and returns the log of each, in the order of the names. */
export async function recordChecks(subject: Subject, names: string[]): Promise<{ check: string; log: LabEvent[] }[]> {
  const { lesson, runtime, world } = subject
  const checks = { ...lesson.checks, [CONFTEST]: (lesson.checks[CONFTEST] ?? '') + RECORDER }
  const run = runWith(subject)
  const logs = new Map<string, LabEvent[]>()
  const { results, error } = await runtime.check(
    { run, checks, seeds: [run.seed], names },
    { result() {}, log: (id, seed, log) => void logs.set(`${id} ${seed}`, log) },
    world,
  )
  if (error !== '') throw new Error(error)
  return names.flatMap((check) =>
    results
      .filter(({ id }, i) => nameOfCheck(id) === check && results.findIndex((one) => one.id === id) === i)
      .map(({ id, seed }) => ({ check, log: logs.get(`${id} ${seed}`) ?? [] })),
  )
}
