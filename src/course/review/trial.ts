import type { LabEvent } from '../../contract/events.ts'
import type { Action } from '../../contract/review.ts'
import type { RunRequest } from '../../contract/run.ts'
import type { SandboxRuntime } from '../../contract/runtime.ts'
import type { OutsideWorld } from '../../contract/outside-world.ts'
import { summariseEffects, type Observation } from './summarise-effects.ts'

/** A trial is a check that fails, because the log of a failed check is kept, and every runtime can run checks. */
const CHECK = String.raw`import contextlib
import json
import re

import pytest

TRIALS = json.loads(PLAN)


def send(lab, known, url, body, headers, method, times=1, every=0, timeout=30000):
    def filled(text):
        return re.sub(r"\{\{([\w-]+)\}\}", lambda found: str(known.get(found[1], found[0])), text)

    rest = dict(method=method, body=filled(body), timeout=timeout / 1000)
    rest["headers"] = {name: filled(value) for name, value in headers}
    if every:
        responses = lab.load(filled(url), every=every / 1000, for_=(times - 0.5) * every / 1000, **rest)
    else:
        responses = lab.burst(filled(url), times=times, **rest)
    for response in responses:
        known.update(response.headers)
        with contextlib.suppress(ValueError):
            if isinstance(fields := json.loads(response.text), dict):
                known.update(fields)


@pytest.mark.parametrize("number", range(len(TRIALS)))
def test_trial(lab, number):
    known, faults, times = {}, [], [lab.now]
    for action in TRIALS[number]:
        match action["do"]:
            case "send":
                send(lab, known, **action["request"])
            case "inject":
                scope = {"from_" if name == "from" else name: value for name, value in action["fault"]["scope"].items()}
                faults.append(lab.arm(**action["fault"]["spec"], **scope))
            case "clear":
                for fault in faults:
                    fault.clear()
            case "wait":
                lab.sleep(action["seconds"])
            case "restart":
                lab.restart(action["service"])
                with contextlib.suppress(AssertionError):
                    lab.wait_ready(action["service"], within=30)
            case "kubectl":
                lab.kubectl(action["command"], check=False)
        lab.sleep(0.01)
        times.append(lab.now)
    pytest.fail(f"trial {number} ended: " + " ".join(f"{time * 1000 - 1:.0f}" for time in times))
`

/** The trial's number, and a moment (in ms) just before each action and just before the end. */
const ENDED = /trial (\d+) ended: ([-\d ]+)$/

/** What each action of a trial has brought about. */
export type Outcome = Observation[][]

/** [RV2] Runs each trial in a fresh lab. Rejects with a message for the reviewer. */
export async function runTrials(
  runtime: SandboxRuntime,
  run: RunRequest,
  trials: readonly (readonly Action[])[],
  world?: OutsideWorld,
): Promise<Outcome[]> {
  const logs = new Map<string, readonly LabEvent[]>()
  // Encoded as JSON once more, the plan is a valid Python string.
  const check = CHECK.replace('PLAN', () => JSON.stringify(JSON.stringify(trials)))
  const { results, error } = await runtime.check(
    { run, checks: { 'checks/test_trial.py': check }, seeds: [run.seed] },
    { result: () => {}, log: (id, _seed, events) => void logs.set(id, events) },
    world,
  )
  if (error !== '' || results.length !== trials.length) throw new Error(error || 'The lab did not run.')
  const outcomes: Outcome[] = []
  for (const { id, message } of results) {
    const [, number, moments] = ENDED.exec(message) ?? []
    const log = logs.get(id)
    if (moments === undefined || log === undefined) throw new Error(message)
    const times = moments.split(' ').map((ms) => Number(ms) * 1e6)
    outcomes[Number(number)] = times
      .slice(1)
      .map((end, i) => summariseEffects(log.filter(({ t }) => t > times[i]! && t <= end)))
  }
  return outcomes
}
