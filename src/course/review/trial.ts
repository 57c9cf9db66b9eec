import type { LabEvent } from '../../contract/events.ts'
import type { Action } from '../../contract/review.ts'
import type { RunRequest } from '../../contract/run.ts'
import type { SandboxRuntime } from '../../contract/runtime.ts'
import type { OutsideWorld } from '../../contract/outside-world.ts'
import { findDownServices, listUsedLinks, type DownService, type Link } from './lab-state.ts'
import { summariseEffects, type Observation } from './summarise-effects.ts'

/** A trial is a check that fails, because the log of a failed check is kept, and every runtime can run checks. */
const CHECK = String.raw`import contextlib
import json
import re

import pytest
from goal import reached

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
        response.request_body = rest["body"]
        known.update(response.headers)
        with contextlib.suppress(ValueError):
            if isinstance(fields := json.loads(response.text), dict):
                known.update(fields)
    return responses


@pytest.mark.parametrize("number", range(len(TRIALS)))
def test_trial(lab, number):
    known, faults, responses, times = {}, [], [], [lab.now]
    for action in TRIALS[number]:
        match action["do"]:
            case "send":
                responses += send(lab, known, **action["request"])
            case "inject":
                scope = {"from_" if name == "from" else name: value for name, value in action["fault"]["scope"].items()}
                faults.append((action["fault"]["name"], lab.arm(**action["fault"]["spec"], **scope)))
            case "clear":
                for name, fault in faults:
                    if action.get("fault", name) == name:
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
    for _name, fault in faults:
        fault.clear()
    evidence = " ".join((reached(lab, responses) or "").split())
    moments = " ".join(f"{time * 1000 - 1:.0f}" for time in times)
    pytest.fail(f"trial {number} ended: {moments};{evidence}", pytrace=False)
`
const NO_GOAL = 'def reached(lab, responses):\n    return None\n'

/** The trial's number, a moment (in ms) just before each action and just before the end, and the evidence. */
const ENDED = /trial (\d+) ended: ([-\d ]+);(.*)$/

/** What one action has brought about. */
export interface StepOutcome {
  effects: Observation[]
  /** The links that carried calls or messages meanwhile. */
  links: Link[]
  /** The services that are down afterwards. */
  down: DownService[]
}

export interface Outcome {
  steps: StepOutcome[]
  /** A sentence that shows that the goal is reached; '' if it is not. */
  evidence: string
}

export interface TrialOptions {
  world?: OutsideWorld | undefined
  /** [RV10] A puzzle's goal.py. It runs after the last action, once the faults are cleared. */
  judge?: string | undefined
  /** Asked about each outcome in the order of the trials. Once it is true, the rest are left out. */
  until?(outcome: Outcome, number: number): boolean
  /** Receives the whole log of each trial, with the id of its check. */
  onLog?(id: string, log: readonly LabEvent[]): void
  /** Receives the events of each step of a trial. */
  onEvents?(number: number, steps: LabEvent[][]): void
}

/** [RV2] Runs each trial in a fresh lab. Rejects with a message for the reviewer. */
export async function runTrials(
  runtime: Pick<SandboxRuntime, 'check'>,
  run: RunRequest,
  trials: readonly (readonly Action[])[],
  { world, judge = NO_GOAL, until, onLog, onEvents }: TrialOptions = {},
): Promise<Outcome[]> {
  const messages = new Map<string, string>()
  const ended = new Map<number, Outcome>()
  const outcomes: Outcome[] = []
  const enough = new AbortController()
  const readLog = (id: string, _seed: number, log: readonly LabEvent[]): void => {
    const [, number, moments, evidence = ''] = ENDED.exec(messages.get(id) ?? '') ?? []
    if (moments === undefined) return
    onLog?.(id, log)
    const times = moments.split(' ').map((ms) => Number(ms) * 1e6)
    const upTo = times.slice(1).map((end) => log.filter(({ t }) => t <= end))
    const during = upTo.map((events, i) => events.filter(({ t }) => t > times[i]!))
    onEvents?.(Number(number), during)
    const steps = during.map((events, i) => ({
      effects: summariseEffects(events),
      links: listUsedLinks(events),
      down: findDownServices(upTo[i]!),
    }))
    ended.set(Number(number), { steps, evidence })
    // Several engines may share the trials.
    while (ended.has(outcomes.length) && !enough.signal.aborted) {
      outcomes.push(ended.get(outcomes.length)!)
      if (until?.(outcomes.at(-1)!, outcomes.length - 1) && outcomes.length < trials.length) enough.abort()
    }
  }
  // Encoded as JSON once more, the plan is a valid Python string.
  const check = CHECK.replace('PLAN', () => JSON.stringify(JSON.stringify(trials)))
  const verdict = await runtime
    .check(
      { run, checks: { 'checks/test_trial.py': check, 'checks/goal.py': judge }, seeds: [run.seed] },
      { signal: enough.signal, result: ({ id, message }) => void messages.set(id, message), log: readLog },
      world,
    )
    .catch((error: unknown) => {
      if (!enough.signal.aborted) throw error
    })
  if (enough.signal.aborted || (verdict?.error === '' && outcomes.length === trials.length)) return outcomes
  throw new Error(verdict?.error || [...messages.values()].find((one) => !ENDED.test(one)) || 'The lab did not run.')
}
