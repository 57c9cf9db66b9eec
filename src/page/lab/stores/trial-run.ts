import type { CheckRequest, LabEvent, Lesson, SavedFault, SavedRequest } from '../../shared/stores/contract.ts'
import type { ChecksPorts } from './checks.ts'
import type { ProjectFiles } from '../../shared/stores/files.ts'
import { readValidLab, buildRunRequest } from './run/request.ts'

/** What to do to a fresh copy of the lab: inject the faults, then send the requests one after another. */
export interface Trial {
  faults: readonly SavedFault[]
  requests: readonly SavedRequest[]
  /** For how many seconds the lab runs on after the last response. */
  settle?: number
}

const CHECK = `import json

import pytest


def test_trial(lab):
    trial = json.loads(TRIAL)
    for fault in trial["faults"]:
        scope = {"from_" if name == "from" else name: value for name, value in fault["scope"].items()}
        lab.arm(**fault["spec"], **scope)
    for request in trial["requests"]:
        lab.burst(**request)
    if trial["settle"]:
        lab.sleep(trial["settle"])
    # The log of a failed check is kept.
    pytest.fail("done")
`

/** The id and seed under which the log can be shown. */
export interface TrialLog {
  events: readonly LabEvent[]
  id: string
  seed: number
}

/** Runs a trial on the learner's files in a separate lab. Rejects with a message for the learner. */
export type TrialRunner = (trial: Trial) => Promise<TrialLog>

/**
 * Runs a trial on the learner's present files in a separate lab, while the learner's own run continues. It is
 * implemented as a check that fails, so every runtime supports it. Rejects with a message for the learner.
 */
export async function tryOut(trial: Trial, lesson: Lesson, files: ProjectFiles, ports: ChecksPorts): Promise<TrialLog> {
  const { lab, problems } = await readValidLab(files, ports)
  if (lab === null)
    throw new Error(problems.map(({ file, line, message, help }) => `${file}:${line}: ${message} ${help}`).join(' '))
  const seed = lesson.seeds[0] ?? 1
  const request: CheckRequest = {
    run: buildRunRequest(ports.newId(), files, lab, seed),
    checks: { 'checks/test_trial.py': CHECK.replace('TRIAL', () => JSON.stringify(planOf(trial))) },
    seeds: [seed],
  }
  let events: readonly LabEvent[] | null = null
  const { results, error } = await ports.runtime.check(
    request,
    {
      result: () => {},
      log: (_id, _seed, log) => {
        events = log
      },
    },
    await ports.loadWorld(lesson.id),
  )
  const [result] = results
  if (error !== '' || result === undefined || events === null) throw new Error(error || 'The lab did not run.')
  // Any other message is a real failure, such as a service that does not start or a fault that the lab does not know.
  if (!result.message.endsWith('done')) throw new Error(result.message)
  return { events, id: result.id, seed }
}

/** Returns the plan as JSON. Encoded as JSON once more, it is also a valid Python string. */
const planOf = ({ faults, requests, settle = 0 }: Trial): string =>
  JSON.stringify({
    settle,
    faults: faults.map(({ spec, scope }) => ({ spec, scope })),
    requests: requests.map(({ url, method, body, headers, timeout = 30_000, times = 1 }) => ({
      url,
      method,
      body,
      headers: Object.fromEntries(headers),
      timeout: timeout / 1000,
      times,
    })),
  })
